using System.Net.Security;

namespace DynamoKv.Engine.Networking.Sockets;

#pragma warning disable SYSLIB5007 // The only TLS API that needs no thread is experimental (docs/adr/0077).

/// <summary>Runs one TLS session between queues of bytes. It performs no I/O, and is not thread-safe.</summary>
internal sealed class TlsLayer : IDisposable
{
    private const int MaxRecordBytes = 17 * 1024;

    private readonly TlsContext _context;
    private readonly TlsBufferSession _session = new();
    private bool _isPeerValidated;

    private TlsLayer(TlsContext context) => _session.SetContext(_context = context);

    public static TlsLayer ForCaller(SslClientAuthenticationOptions options) => new(TlsContext.CreateClient(options));

    public static TlsLayer ForCallee(SslServerAuthenticationOptions options) => new(TlsContext.CreateServer(options));

    /// <summary>Continues the handshake. Returns true when it is complete, or false if it needs more bytes.</summary>
    /// <exception cref="System.Security.Authentication.AuthenticationException">The peer is not trusted.</exception>
    public bool Handshake(ByteQueue received, ByteQueue unsent)
    {
        while (true)
        {
            var status = _session.Handshake(
                received.Bytes, unsent.GetSpace(MaxRecordBytes), out var consumed, out var written);
            received.Consume(consumed);
            unsent.Advance(written);
            if (status == TlsOperationStatus.NeedsCertificateValidation)
            {
                // This runs the callback of the options. If the callback rejects the peer, the next call throws.
                _session.AcceptWithDefaultValidation();
                _isPeerValidated = true;
            }
            else if (status == TlsOperationStatus.Complete && _session.IsHandshakeComplete && _isPeerValidated)
            {
                return true;
            }
            else if (consumed + written == 0)
            {
                return false;
            }
        }
    }

    public void Encrypt(ByteQueue plaintext, ByteQueue unsent)
    {
        while (plaintext.Count > 0 || _session.HasPendingOutput)
        {
            var space = unsent.GetSpace(Math.Max(MaxRecordBytes, plaintext.Count));
            _session.Write(plaintext.Bytes, space, out var consumed, out var written);
            plaintext.Consume(consumed);
            unsent.Advance(written);
        }
    }

    /// <summary>Decrypts every complete record.</summary>
    public void Decrypt(ByteQueue received, ByteQueue plaintext, ByteQueue unsent)
    {
        int consumed, written;
        do
        {
            if (_session.HasPendingOutput)
            {
                _session.DrainPendingOutput(unsent.GetSpace(MaxRecordBytes), out var drained);
                unsent.Advance(drained);
            }

            var status = _session.Read(received.Bytes, plaintext.GetSpace(MaxRecordBytes), out consumed, out written);
            received.Consume(consumed);
            plaintext.Advance(written);
            if (status == TlsOperationStatus.Closed)
            {
                throw new EndOfStreamException();
            }
        }
        while (consumed + written > 0 && received.Count > 0);
    }

    public void Dispose()
    {
        _session.Dispose();
        _context.Dispose();
    }
}
