using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Verifies a backup file, an export, or every file in a backup folder, without modifying them.</summary>
internal static class BackupVerifier
{
    public static async Task<int> RunAsync(AdminCommandContext call, string path)
    {
        if (call.HasOption("prefix"))
        {
            throw new SettingException("--prefix cannot be used with --check, which always verifies all keys.");
        }

        if (Directory.Exists(path))
        {
            return call.HasOption("export")
                ? throw new SettingException($"{path} is a folder, not an export. Omit --export.")
                : await CheckFolderAsync(call, Path.GetFullPath(path));
        }

        using var input = await BackupInput.OpenAsync(call, path);
        if (call.HasOption("all") || (call.HasOption("export") && input.Kind == BackupKind.Node))
        {
            throw new SettingException(call.HasOption("all")
                ? $"{input.Name} is a single file, not a backup of all members. Specify a folder, or omit --all."
                : $"{input.Name} is a node backup, not an export. Omit --export.");
        }

        return await (input.Kind switch
        {
            BackupKind.Node => CheckMemberFileAsync(call, input),
            BackupKind.Export => VerifyExportAsync(call, input),

            // The first line of an edited export may be the invalid one.
            BackupKind.Other when HasExportField(BackupFileReader.ReadFirstLine(input.Path, input.Name)!) =>
                VerifyExportAsync(call, input),
            BackupKind.Empty => throw new RequestRejectedException(
                $"The file {input.Name} is empty, so there is nothing to restore."),
            BackupKind.Other or _ => throw new RequestRejectedException(
                $"The file {input.Name} is not a backup or an export. Specify a different file."),
        });
    }

    private static bool HasExportField(string line) => line.Contains("\"siblings\"", StringComparison.Ordinal)
        || line.Contains("\"expires_at\"", StringComparison.Ordinal);

    private static async Task<int> CheckMemberFileAsync(AdminCommandContext call, BackupInput input)
    {
        var file = Verify(call, input);
        if (file.DescribeIncompleteness() is { } reason)
        {
            var problem = $"{input.Name} is intact but may be incomplete, because {reason}.";
            await call.WarnAsync(call.HasOption("partial") ? problem : throw new RequestRejectedException(
                $"{problem} Make a new backup, or add --partial to accept this one."));
        }

        await call.WarnAsync(BackupContents.DescribeShare(file.Ring, file.ReplicationFactor) is { } share
            ? $"{share} To save every key, use 'backup --all'."
            : null);
        return await BackupCheckReport.PrintAsync(call, [file], input.Name);
    }

    private static async Task<int> CheckFolderAsync(AdminCommandContext call, string folder)
    {
        var files = await VerifyFolderAsync(call, folder, BackupManifest.Read(folder));
        return await BackupCheckReport.PrintAsync(call, files, folder);
    }

    /// <summary>Verifies the files that a manifest lists, and returns their contents in the same order.</summary>
    /// <param name="inspectRow">Must be thread-safe, because the files are read concurrently.</param>
    /// <exception cref="RequestRejectedException">A file is damaged, or writes may be missing.</exception>
    public static async Task<List<BackupContents>> VerifyFolderAsync(
        AdminCommandContext call, string folder, BackupManifest manifest, Action<SiblingSet>? inspectRow = null)
    {
        PackedBackup.RefuseCompressedFiles(folder, manifest.Members.Select(part => part.GetPath(folder)));
        var (files, problems, incomplete) = (new List<BackupContents>(), new List<string>(), new List<string>());

        // A reader blocks until the thread pool has read the next part of its file, so it needs its own thread.
        var checks = manifest.Members.Select(part => Task.Factory.StartNew(
            () => ReadListedFile(call, part.GetPath(folder), part.Sha256, inspectRow),
            CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)).ToList();
        foreach (var (part, check) in manifest.Members.Zip(checks))
        {
            try
            {
                var contents = PrintWarnings(call, await check);
                files.Add(contents);
                if (contents.MayLackWrites)
                {
                    incomplete.Add(part.Node);
                }
            }
            catch (Exception problem) when (problem is RequestRejectedException or IOException or UnauthorizedAccessException)
            {
                problems.Add(problem.Message); // Keep checking, so that the user learns which files are intact.
            }
        }

        var coverage = new BackupCoverage(manifest, files, incomplete, hintTargets: []);
        if (problems.Count == 0 && coverage.MayLackWrites && !call.HasOption("partial"))
        {
            throw new RequestRejectedException(
                $"{coverage.Describe()} The saved files are intact. Make a new backup, or add --partial to accept an "
                + "incomplete backup.");
        }

        await call.WarnAsync(coverage.Describe());
        return problems.Count == 0
            ? files
            : throw new RequestRejectedException(string.Join(
                Environment.NewLine, [.. problems,
                    $"Intact files: {files.Count} of {files.Count + problems.Count}. "
                    + "Make a new backup, or keep an older one."]));
    }

    private static async Task<int> VerifyExportAsync(AdminCommandContext call, BackupInput input)
    {
        var lines = await ExportImportSource.ValidateFileAsync(input, errorSuffix: "");
        if (lines.DescribeGap(input.Name) is { } gap)
        {
            await call.WarnAsync(call.HasOption("partial") ? gap : throw new RequestRejectedException(
                $"{gap} Export again, or use 'restore --partial' to import the remaining lines."));
        }

        if (lines.HasUnnumberedLines)
        {
            await call.WarnAsync(
                "This export has handwritten lines or is from an older version, so truncation cannot be detected. "
                + "Compare the row count with the count that was reported when the export was written.");
        }

        return await ClusterBackup.PrintSummaryAsync(call, "readable", [lines.Count], input.Name);
    }

    /// <summary>Verifies a node's backup, and warns if it is incomplete.</summary>
    /// <exception cref="RequestRejectedException">The file is damaged, or lacks rows.</exception>
    public static BackupContents Verify(
        AdminCommandContext call, BackupInput input, Action<SiblingSet>? inspectRow = null) =>
        PrintWarnings(call, Read(call, input.Name, input.ReadLines(), inspectRow));

    private static BackupContents PrintWarnings(AdminCommandContext call, VerifiedFile file)
    {
        foreach (var warning in file.Warnings.OfType<string>())
        {
            call.ErrorOutput.WriteLine(warning);
        }

        return file.Contents;
    }

    private static VerifiedFile ReadListedFile(
        AdminCommandContext call, string file, string sha256, Action<SiblingSet>? inspectRow) =>
        !File.Exists(file) ? throw new RequestRejectedException($"The file {file} is listed in the manifest but is missing.")
        : BackupManifestEntry.ComputeSha256(file) == sha256
            ? Read(call, file, LineFile.ReadUtf8(BackupFileReader.Open(file), file), inspectRow)
        : throw new RequestRejectedException($"The SHA-256 checksum of {file} does not match the manifest.");

    private static VerifiedFile Read(
        AdminCommandContext call, string file, IEnumerable<ReadOnlyMemory<byte>> lines, Action<SiblingSet>? inspectRow)
    {
        try
        {
            var reader = new BackupReader(node: null);
            var rows = 0L;
            foreach (var row in reader.ReadRows(lines))
            {
                inspectRow?.Invoke(row.Value);
                rows++;
            }

            var shortfall = RestoreMessages.FormatShortfall(rows, reader.MissingRows, reader.CorruptRows) is { } text
                ? $"{Path.GetFileName(file)}: {text}"
                : null;
            return shortfall is not null && BackupContents.HasSkippedRows(reader, rows) && !call.HasOption("partial")
                ? throw new RequestRejectedException(shortfall)
                : new VerifiedFile(
                    BackupContents.From(reader, rows),
                    [shortfall, RestoreMessages.FormatRebuildWarning(reader.WasRebuilding, file)]);
        }
        catch (BackupRefusedException error)
        {
            throw new RequestRejectedException(
                $"The backup {Path.GetFileName(file)} cannot be restored. Line {error.Line}: {error.Reason}.");
        }
    }

    private sealed record VerifiedFile(BackupContents Contents, IReadOnlyList<string?> Warnings);
}
