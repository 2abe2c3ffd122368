using Dapper;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Engine.Storage.Sqlite.Reserve;
using Microsoft.Data.Sqlite;
using SQLitePCL;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

/// <summary>Tests the reserve and the ballast on a fake volume that holds the store's real files.</summary>
public sealed class SqliteDiskReserveTests : SqliteStoreTestBase
{
    private const long Mebibyte = 1 << 20, VolumeBytes = 80 * Mebibyte;

    private readonly ManualTimeProvider _time = new();
    private long _foreignBytes, _minAvailableBytes = long.MaxValue;
    private int _measurementCount;

    private long AvailableBytes =>
        VolumeBytes - _foreignBytes - Directory.GetFiles(Files.Folder).Sum(DiskSpace.GetFileBytes);

    [Theory]
    [InlineData(160, 16, 8)]
    [InlineData(1 << 20, 64, 16)]
    [Limit("Disk reserve")]
    public void Reserve_and_ballast_scale_with_the_volume_up_to_a_limit(long volume, long reserve, long ballast)
    {
        var budget = new DiskBudget { Volume = new(volume * Mebibyte, 0) };

        Assert.Equal((reserve * Mebibyte, ballast * Mebibyte), (budget.ReserveBytes, budget.FullBallastBytes));
    }

    [Theory]
    [InlineData(3_000, 100, false)]
    [InlineData(900, 100, true)]
    [InlineData(50_000, 900_000, true)]
    public void Large_volume_is_nearly_full_only_if_little_space_is_left_for_its_data(long free, long data, bool warns)
    {
        var budget = new DiskBudget(
            new(1L << 40, free * Mebibyte), new() { PageBytes = data * Mebibyte }, data * Mebibyte, 0, 0);

        Assert.Equal(warns ? DiskLevel.NearlyFull : DiskLevel.Normal, budget.GetLevel(DiskLevel.Normal));
    }

    [Fact]
    public void Free_pages_count_as_room_but_cannot_hold_the_write_ahead_log()
    {
        var full = new DiskBudget(new(160 * Mebibyte, 15 * Mebibyte), default, 0, 0, BallastBytes: 8 * Mebibyte);
        var emptied = full with { Usage = new() { FreePageBytes = 60 * Mebibyte } };
        var squeezed = emptied with { Volume = new(160 * Mebibyte, 7 * Mebibyte) };

        Assert.Equal(
            [true, false, true],
            new[] { full, emptied, squeezed }.Select(budget => budget.GetLevel(DiskLevel.Full) == DiskLevel.Full));
    }

    [Theory]
    [SlowData(100, 1_000, 1)]
    [SlowData(100, 1_000, 2)]
    [InlineData(1_500, 100, 2)]
    [InlineData(150_000, 4, 2)]
    public void Deleting_half_of_the_keys_fits_in_the_reserve_and_makes_room(
        int valueBytes, int rowsPerCommit, int step)
    {
        using var store = OpenWithReserve();
        var (value, count) = (CreateValue(new string('v', valueBytes)), 0);
        while (!store.IsFull)
        {
            Write(count++, value);
        }

        Assert.InRange(new FileInfo(Files.Database).Length, VolumeBytes * 6 / 10, VolumeBytes);
        foreach (var versions in new[] { CreateTombstone(2), SiblingSet.Empty })
        {
            for (var index = 0; index < count / 2; index++)
            {
                Write(index * step, versions);
            }
        }

        store.Commit();
        for (var run = 0; run < 50; run++)
        {
            _time.Advance(TimeSpan.FromSeconds(2));
            store.Tidy();
        }

        Assert.False(store.IsFull);
        var kept = Enumerable.Range(0, count).Except(Enumerable.Range(0, count / 2).Select(index => index * step));
        var rows = store.Scan(null, count);
        Assert.Equal(kept.Select(index => $"key-{index:D7}"), rows.Select(row => row.Key.Text));
        Assert.True(rows.All(row => row.Value.Equals(value)));
        Assert.True(_minAvailableBytes > 0, $"The store needed {-_minAvailableBytes} bytes more than the volume has.");

        void Write(int index, SiblingSet versions)
        {
            store.Write(ToKey($"key-{index:D7}"), versions);
            if (index % rowsPerCommit == 0)
            {
                store.Commit();
            }
        }
    }

    [Theory]
    [InlineData(49, 1, 1)]
    [InlineData(47, 1, 2)]
    [InlineData(33, 2, 2)]
    [InlineData(31, 2, 3)]
    [InlineData(35, 3, 3)]
    [InlineData(37, 3, 2)]
    [InlineData(51, 2, 2)]
    [InlineData(53, 2, 1)]
    public void Thresholds_have_a_margin_and_do_not_move_with_the_ballast(long free, int previous, int expected)
    {
        var budget = new DiskBudget(new(1L << 40, free * Mebibyte), default, 0, 0, BallastBytes: 16 * Mebibyte);
        var released = budget with { Volume = new(1L << 40, (free + 16) * Mebibyte), BallastBytes = 0 };

        Assert.Equal((ReserveLevel)expected, budget.GetReserveLevel((ReserveLevel)previous));
        Assert.Equal((ReserveLevel)expected, released.GetReserveLevel((ReserveLevel)previous));
        Assert.False(budget.ShouldReleaseBallast && released.ShouldCreateBallast);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Tombstones_pass_both_thresholds_and_removing_them_leaves_both(bool areHints)
    {
        using var store = OpenWithReserve();
        Assert.False(store.IsFull);
        _foreignBytes = AvailableBytes - (VolumeBytes / 10) + (Mebibyte / 2);
        _time.Advance(TimeSpan.FromSeconds(1));
        var (levels, count) = (new List<ReserveLevel>(), 0);
        while (!levels.Contains(ReserveLevel.Exhausted) && count < 10_000)
        {
            Write(count++, CreateTombstone());
            levels.Add(store.ReserveLevel);
        }

        Assert.Equal([ReserveLevel.InUse, ReserveLevel.Low, ReserveLevel.Exhausted], levels.Distinct());
        store.Write(ToKey("large"), CreateValue(new string('v', 1 << 20)));
        store.Commit();
        store.Write(ToKey("large"), SiblingSet.Empty);
        for (var index = 0; index < count; index++)
        {
            Write(index, SiblingSet.Empty);
        }

        store.Commit();
        for (var run = 0; run < 20; run++)
        {
            _time.Advance(TimeSpan.FromSeconds(2));
            store.Tidy();
        }

        Assert.True(store.ReserveLevel < ReserveLevel.Low, $"The level is still {store.ReserveLevel}.");
        Assert.True(_minAvailableBytes > 0, $"The store needed {-_minAvailableBytes} bytes more than the volume has.");

        void Write(int index, SiblingSet versions)
        {
            var key = ToKey($"{index:D7}".PadRight(900, 'k'));
            if (!areHints)
            {
                store.Write(key, versions);
            }
            else if (versions.IsEmpty)
            {
                store.RemoveHint(NodeB, key);
            }
            else
            {
                store.WriteHint(new Hint(NodeB, key, versions, Instant.Zero));
            }

            if (index % 50 == 0)
            {
                store.Commit();
            }
        }
    }

    [Fact]
    public void Uncommitted_writes_fill_the_store()
    {
        using var store = OpenWithReserve();
        var (value, count) = (CreateValue(new string('v', 1 << 20)), 0);
        while (!store.IsFull && count < 80)
        {
            store.Write(ToKey($"key-{count++}"), value);
        }

        store.Commit();

        Assert.InRange(count, 20, 40);
        Assert.True(_minAvailableBytes > 0);
    }

    [Fact]
    public void Store_releases_and_recreates_its_ballast_without_a_commit()
    {
        using var store = OpenWithReserve();
        Assert.Equal((false, 4 * Mebibyte), Observe());

        _foreignBytes = AvailableBytes;
        Assert.Equal((true, 0), Observe());

        _foreignBytes = 0;
        Assert.Equal((false, 4 * Mebibyte), Observe());

        (bool, long) Observe()
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            return (store.IsFull, DiskSpace.GetFileBytes(Files.Ballast));
        }
    }

    [Fact]
    public void Ballast_is_released_after_the_io_error_that_an_exceeded_quota_causes()
    {
        using var store = OpenWithReserve();
        Assert.Equal((false, true), (store.IsFull, File.Exists(Files.Ballast)));
        store.Connection.CreateFunction<int>("exceed", () => throw new SqliteException("quota", raw.SQLITE_IOERR));
        store.Connection.Execute("CREATE TEMP TRIGGER quota BEFORE UPDATE ON main.store BEGIN SELECT exceed(); END");
        store.Write(ToKey("cart"), CreateValue("milk"));

        Assert.Throws<StoreFailedException>(store.Commit);

        Assert.False(File.Exists(Files.Ballast));
    }

    [Fact]
    public void Ballast_is_released_before_the_database_opens_on_a_full_volume()
    {
        using (var store = OpenWithReserve())
        {
            Assert.False(store.IsFull);
        }

        Assert.True(File.Exists(Files.Ballast));
        _foreignBytes = AvailableBytes;

        using var reopened = OpenWithReserve();

        Assert.False(File.Exists(Files.Ballast));
    }

    [Fact]
    public void Store_without_a_ballast_opens_on_a_nearly_full_volume_and_creates_none()
    {
        CommitRows(("cart", "milk"));
        _foreignBytes = AvailableBytes - (5 * Mebibyte);

        using var store = OpenWithReserve();

        Assert.Equal((true, false), (store.IsFull, File.Exists(Files.Ballast)));
    }

    [Fact]
    public void Disabled_reserve_removes_the_ballast_and_is_never_full()
    {
        CommitRows(("cart", "milk"));
        File.WriteAllText(Files.Ballast, "ballast");
        using var store = OpenWithReserve(isEnabled: false);
        Assert.False(File.Exists(Files.Ballast));

        _foreignBytes = AvailableBytes;

        Assert.False(store.IsFull);
    }

    [Fact]
    public void Small_writes_do_not_measure_the_volume()
    {
        using var store = OpenWithReserve();
        Assert.False(store.IsFull);
        var before = _measurementCount;

        for (var index = 0; index < 100 && !store.IsFull; index++)
        {
            store.Write(ToKey($"key-{index}"), CreateValue("value"));
            store.Commit();
        }

        Assert.Equal(before, _measurementCount);
    }

    private SqliteReplicaStore OpenWithReserve(bool isEnabled = true) => OpenStore(new()
    {
        Durability = SqliteDurability.Normal,
        Reserve = new(Files, _time, Measure) { IsEnabled = isEnabled },
    });

    private VolumeSpace? Measure(string folder)
    {
        _measurementCount++;
        _minAvailableBytes = Math.Min(_minAvailableBytes, AvailableBytes);
        return new(VolumeBytes, Math.Max(0, AvailableBytes));
    }
}
