namespace DynamoKv.Engine.Storage.Files;

/// <summary>
/// Detects disk-full and read-only errors from an exception's HResult, which holds an errno on Unix and a Win32 code
/// with the prefix 0x8007 on Windows.
/// </summary>
internal static class DiskErrors
{
    private const int NoSpaceLeft = 28, ReadOnlyFileSystem = 30; // ENOSPC and EROFS on all Unix systems.
    private const int ErrorHandleDiskFull = unchecked((int)0x80070027), ErrorDiskFull = unchecked((int)0x80070070), ErrorWriteProtect = unchecked((int)0x80070013);

    private const int ErrorDiskQuotaExceeded = unchecked((int)0x8007050F);

    private static int QuotaExceeded => OperatingSystem.IsLinux() ? 122 : 69; // EDQUOT on Linux, and on macOS and BSD.

    public static bool IsFull(Exception error) => error is IOException { HResult: var code }
        && (code is NoSpaceLeft or ErrorHandleDiskFull or ErrorDiskFull or ErrorDiskQuotaExceeded
            || code == QuotaExceeded);

    public static bool IsReadOnly(Exception error) => error is IOException { HResult: ReadOnlyFileSystem or ErrorWriteProtect };
}
