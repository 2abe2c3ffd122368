using System.Security.AccessControl;
using System.Security.Principal;
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.Cli.Provisioning;

/// <summary>Sets the permissions of secrets. On Windows, the files inherit the permissions of their folder.</summary>
internal static class SecretPermissions
{
    private const UnixFileMode OwnerReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Creates the folder if necessary, and denies other users access to it.</summary>
    public static void CreatePrivateFolder(string path)
    {
        var folder = DirectorySync.Create(path);
        if (!OperatingSystem.IsWindows())
        {
            folder.UnixFileMode = OwnerReadWrite | UnixFileMode.UserExecute;
            return;
        }

        using var identity = WindowsIdentity.GetCurrent();
        var security = new DirectorySecurity();
        security.SetAccessRuleProtection(isProtected: true, preserveInheritance: false);
        security.AddAccessRule(new FileSystemAccessRule(
            identity.User!, FileSystemRights.FullControl,
            InheritanceFlags.ContainerInherit | InheritanceFlags.ObjectInherit, PropagationFlags.None,
            AccessControlType.Allow));
        folder.SetAccessControl(security);
    }

    public static void RestrictToOwner(string file) => SetMode(file, OwnerReadWrite);

    /// <summary>A container runs as a different user, so only the outer folder is private.</summary>
    public static void AllowContainersToRead(string file) =>
        SetMode(file, OwnerReadWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead);

    private static void SetMode(string file, UnixFileMode mode)
    {
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(file, mode);
        }
    }
}
