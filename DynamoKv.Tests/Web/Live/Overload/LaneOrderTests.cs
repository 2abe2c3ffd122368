using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Tests.Live.Overload;

/// <summary>Compares the order of a lane with the order of arrival, in <see cref="QueueingModel"/>.</summary>
public sealed class LaneOrderTests
{
    private const double Capacity = 1_000;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    [Theory]
    [InlineData(2, 1)]
    [InlineData(3, 1)]
    [InlineData(3, 2)]
    [InlineData(10, 3)]
    public void Under_sustained_overload_a_successful_request_waits_only_briefly(double load, ulong seed)
    {
        var (inArrivalOrder, actual) = Compare(seed, model =>
        {
            model.Offer(load * Capacity, 15);
            return model.Offer(load * Capacity, 10);
        });

        Assert.InRange(inArrivalOrder.MedianWait, 0.9 * Timeout, Timeout);
        Assert.InRange(actual.MedianWait + actual.Median, TimeSpan.Zero, Timeout / 4);
        Assert.InRange(actual.Rate / inArrivalOrder.Rate, 0.97, 1.03);
    }

    [Theory]
    [InlineData(0.98, 0)]
    [InlineData(0.5, 0.5)]
    [InlineData(0.95, 0.5)]
    [InlineData(0.95, 1.5)]
    [InlineData(0.9, 2.2)]
    public void A_pause_under_a_fixed_rate_below_the_capacity_causes_no_extra_refusal(double load, double pause)
    {
        var (inArrivalOrder, actual) = Compare(seed: 1, model =>
        {
            model.Offer(load * Capacity, 10);
            model.Pause(pause);
            return model.Offer(load * Capacity, 20);
        });

        Assert.Equal(inArrivalOrder.Refusals, actual.Refusals);
    }

    [Theory]
    [InlineData(1_500, 0.8)]
    [InlineData(1_800, 0.5)]
    [InlineData(1_800, 1.5)]
    public void A_pause_that_expires_requests_of_waiting_clients_causes_no_extra_refusal(int clients, double pause)
    {
        var (inArrivalOrder, actual) = Compare(seed: 1, model =>
        {
            model.SetClients(clients);
            model.Run(15);
            Assert.Equal(0, model.Run(5).Refusals);
            model.Pause(pause);
            return model.Run(20);
        });

        Assert.NotEqual(0, inArrivalOrder.Refusals);
        Assert.Equal(inArrivalOrder.Refusals, actual.Refusals);
    }

    [Fact]
    public void Refusals_end_with_the_overload()
    {
        var model = new QueueingModel(nodeCount: 1, seed: 1) { Capacity = Capacity, WaitTimeout = Timeout };
        model.Offer(3 * Capacity, 10);
        model.Offer(0.95 * Capacity, 2 * Timeout.TotalSeconds);

        Assert.Equal(0, model.Offer(0.95 * Capacity, 20).Refusals);
    }

    [Fact]
    public void Refusals_end_when_the_waiting_clients_become_few_enough_to_be_served_in_order()
    {
        var model = new QueueingModel(nodeCount: 1, seed: 1) { Capacity = Capacity, WaitTimeout = Timeout };
        model.SetClients(6_000);
        Assert.InRange(model.Run(20).MedianWait, TimeSpan.Zero, Timeout / 4);
        model.SetClients(1_500);
        model.Run(3 * Timeout.TotalSeconds);

        Assert.Equal(0, model.Run(20).Refusals);
    }

    [Fact]
    public void A_request_with_a_longer_timeout_starts_when_those_before_it_have_expired()
    {
        var (queue, works) = FillQueue(WorkLane.LargeGet, firstTimeout: 10 * Timeout);
        queue[works[1].Lane].RecordExpiry(works[1], Timeout / 2);

        Assert.Same(works[^1], queue.FindNext(limit: 1, Timeout / 2));
        Assert.Same(works[0], queue.FindNext(limit: 1, Timeout));
    }

    [Fact]
    public void Large_puts_always_start_in_the_order_of_arrival()
    {
        var (queue, works) = FillQueue(WorkLane.LargePut, firstTimeout: Timeout);
        queue[works[1].Lane].RecordExpiry(works[1], Timeout / 2);

        Assert.Same(works[0], queue.FindNext(limit: 1, Timeout / 2));
    }

    private static (WorkQueue Queue, List<WaitingWork> Works) FillQueue(WorkLane lane, TimeSpan firstTimeout)
    {
        var queue = new WorkQueue(maxStreamWeight: 0);
        var works = Enumerable.Range(0, 10)
            .Select(index => new WaitingWork(lane, () => 1, 0) { Timeout = index == 0 ? firstTimeout : Timeout })
            .ToList();
        works.ForEach(work => queue.Enqueue(work, TimeSpan.Zero));
        return (queue, works);
    }

    private static (QueueingModel.Period InArrivalOrder, QueueingModel.Period Actual) Compare(
        ulong seed, Func<QueueingModel, QueueingModel.Period> run)
    {
        return (run(CreateModel(keepsArrivalOrder: true)), run(CreateModel(keepsArrivalOrder: false)));

        QueueingModel CreateModel(bool keepsArrivalOrder) =>
            new(nodeCount: 1, seed) { Capacity = Capacity, WaitTimeout = Timeout, KeepsArrivalOrder = keepsArrivalOrder };
    }
}
