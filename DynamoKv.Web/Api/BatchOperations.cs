using System.Runtime.InteropServices;
using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Api;

/// <summary>
/// Carries out lines side by side, but lines of one key one after the other: else two puts of one batch would be
/// concurrent writes. Lines begin in their order, by one caller at a time.
/// </summary>
/// <param name="client">The cluster.</param>
/// <param name="most">How many lines may be under way.</param>
/// <param name="admission">Shares a node among batches; null: nobody does.</param>
internal sealed class BatchOperations(IDataClient client, int most, BatchAdmission? admission)
{
    private readonly LocalMemberClient? _local = client as LocalMemberClient;
    private readonly List<DirectRequest> _direct = [];
    private readonly RecentLines _recent = new(most);
    private readonly Lock _gate = new();
    private int _kept; // room of lines that wait for an earlier one of their key
    private bool _isEnded;

    /// <summary>Begins lines when there is room for them.</summary>
    public async ValueTask BeginAsync(BatchPart part, CancellationToken cancellation)
    {
        if (admission is not null && part.Weight > 0)
        {
            await admission.TakeAsync(part.Weight, cancellation);
        }

        Begin(part);
    }

    /// <summary>Nobody waits for answers any more: what has not begun never will.</summary>
    public void End()
    {
        lock (_gate)
        {
            admission?.GiveBack(_kept);
            (_isEnded, _kept) = (true, 0);
        }
    }

    /// <summary>Lines that the node of this process can take as they are reach it in one go.</summary>
    private void Begin(BatchPart part)
    {
        foreach (var step in part.Steps)
        {
            if (step.Line is not { } line)
            {
                continue;
            }

            step.Admission = admission;
            if (_recent.Add(line.Key, step) is { } before && TryWait(before, step))
            {
                continue;
            }

            if (IsDirect(line))
            {
                _direct.Add(step);
            }
            else
            {
                SendDirect(); // lines begin in their order
                _ = SubmitAsync(step, line);
            }
        }

        SendDirect();
    }

    /// <summary>Lets a line wait for the one of its key before it; false: that is over.</summary>
    private bool TryWait(BatchStep before, BatchStep step)
    {
        lock (_gate)
        {
            if (!before.TryPrecede(step, Follow))
            {
                return false;
            }

            var kept = _isEnded ? 0 : step.Weight - step.Inherited;
            _kept += kept;
            admission?.GiveBack(step.Weight - kept); // until it begins: a long run of one key would hold everybody to its pace
            return true;
        }
    }

    private void SendDirect()
    {
        if (_direct.Count > 0)
        {
            _local!.Host.Submit(CollectionsMarshal.AsSpan(_direct));
            _direct.Clear();
        }
    }

    /// <summary>Begins a line when that of the same key before it is over: perhaps on the node's loop, which must not wait.</summary>
    private void Follow(BatchStep step)
    {
        lock (_gate)
        {
            if (_isEnded)
            {
                return;
            }

            _kept -= step.Weight - step.Inherited;
        }

        admission?.Take(step.Inherited);
        if (IsDirect(step.Line!))
        {
            _local!.Host.Submit([step]);
        }
        else
        {
            ThreadPool.UnsafeQueueUserWorkItem(static late => _ = late.Operations.SubmitAsync(late.Step, late.Step.Line!), (Operations: this, Step: step), preferLocal: false);
        }
    }

    /// <summary>Whether the node of this process can take a line as it is.</summary>
    private bool IsDirect(BatchLine line) => line.Conditions is null && _local is not null && !OperationTraces.AreCollected;

    // What has begun comes to its end in its own time, also when the client is gone: no use to watch for that line by
    // line.
    private async Task SubmitAsync(BatchStep step, BatchLine line)
    {
        try
        {
            step.Answer(line.Conditions is { } conditions
                ? await ConditionalWrite.SubmitAsync(client, line.Named(default), conditions, CancellationToken.None)
                : await client.SubmitAsync(line.Named(default), CancellationToken.None));
        }
        catch (Exception problem)
        {
            step.Fail(problem);
        }
    }
}
