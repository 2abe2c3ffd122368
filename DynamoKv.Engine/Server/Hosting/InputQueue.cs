using DynamoKv.Engine.Networking;

namespace DynamoKv.Engine.Hosting;

/// <summary>
/// A bounded queue for one reader, who may sleep until something comes. A ring under a short lock: many writers, and
/// the reader takes a whole batch at a time. Closed until it is opened.
/// </summary>
/// <param name="maxWork">The most that may wait for which somebody waits.</param>
/// <param name="maxMessages">The most messages that may wait.</param>
/// <param name="maxBytes">The most bytes of messages that came together and are not read yet; one frame alone may have more.</param>
/// <param name="time">The clock by which inputs wait.</param>
/// <param name="callHelper">
/// Called in place of waking the reader for something brief: somebody will come to <see cref="TryBeginHelp"/>. Null: nobody helps.
/// </param>
internal sealed class InputQueue(int maxWork, int maxMessages, long maxBytes, TimeProvider time, Action? callHelper = null)
{
    private readonly object _gate = new(); // Monitor can wait and pulse, System.Threading.Lock can not
    private QueuedInput[] _ring = new QueuedInput[Math.Min(1_024, maxWork + maxMessages)];
    private int _first, _count, _messages, _work; // places taken in the ring, and what is in them
    private long _bytes;
    private bool _isOpen, _isWoken;
    private Turn _turn = Turn.Reader;

    /// <summary>Who may take inputs. In any turn but its own the reader sleeps.</summary>
    private enum Turn
    {
        Reader,
        Nobody,
        HelperCalled,
        Helper,
    }

    /// <summary>How many wait.</summary>
    public int Count => Volatile.Read(ref _messages) + Volatile.Read(ref _work);

    /// <summary>When the one came that has waited longest; null: none waits.</summary>
    public long? FirstAt
    {
        get
        {
            lock (_gate)
            {
                return _count > 0 ? _ring[_first].At : null;
            }
        }
    }

    private bool IsReaderDue => _turn switch
    {
        Turn.Nobody => _isWoken || _count > 0,
        Turn.HelperCalled => _isWoken, // a helper that is late holds up no timer
        _ => false,
    };

    /// <summary>Lets inputs in.</summary>
    public void Open()
    {
        lock (_gate)
        {
            _isOpen = true;
        }
    }

    /// <summary>Lets nothing in any more, and gives the work that waited; messages are dropped.</summary>
    public List<IHostWork> Close()
    {
        lock (_gate)
        {
            _isOpen = false;
            var rest = new List<IHostWork>();
            while (_count > 0)
            {
                if (TakeFirst().Work is { } work)
                {
                    rest.Add(work);
                }
            }

            return rest;
        }
    }

    /// <summary>Adds a message; false: there is no room, or the queue is closed.</summary>
    public bool TryAdd(NodeId sender, Message message) => TryAdd(new QueuedInput(sender, message, null, null));

    /// <summary>
    /// Adds messages that came together; false: there is no room for all of them, or the queue is closed.
    /// </summary>
    public bool TryAdd(NodeId sender, IReceivedMessages several) => TryAdd(new QueuedInput(sender, null, several, null));

    /// <summary>Adds work; false: there is no room, or the queue is closed.</summary>
    public bool TryAdd(IHostWork work) => TryAdd(new QueuedInput(default, null, null, work));

    /// <summary>Adds requests as long as there is room and the queue is open; gives how many.</summary>
    public int Add(ReadOnlySpan<DirectRequest> requests)
    {
        lock (_gate)
        {
            var (added, at) = (0, time.GetTimestamp());
            for (; added < requests.Length && _isOpen && _work < maxWork; added++)
            {
                Add(new QueuedInput(default, null, null, requests[added]) { At = at });
            }

            LeaveToReader();
            return added;
        }
    }

    /// <summary>
    /// Takes what waits, up to as many inputs as the span is long, in order; gives how many places of it were filled.
    /// Messages that came together stay together: alone they may be more.
    /// </summary>
    public int Take(Span<QueuedInput> into)
    {
        lock (_gate)
        {
            var (taken, room) = (0, into.Length);
            while (_count > 0 && (room >= _ring[_first].Weight || (room > 0 && room == into.Length)))
            {
                into[taken] = TakeFirst();
                room -= into[taken++].Weight;
            }

            return taken;
        }
    }

    /// <summary>Sleeps until something waits that is left to no helper, or somebody wakes the reader.</summary>
    public void Sleep()
    {
        lock (_gate)
        {
            _turn = Turn.Nobody;
            while (!IsReaderDue)
            {
                Monitor.Wait(_gate);
            }

            (_turn, _isWoken) = (Turn.Reader, false);
        }
    }

    /// <summary>Wakes the reader; when it is awake, it will not fall asleep the next time.</summary>
    public void Wake()
    {
        lock (_gate)
        {
            _isWoken = true;
            PulseIfDue();
        }
    }

    /// <summary>A helper has come: the reader sleeps until <see cref="EndHelp"/>. False: it is not needed any more.</summary>
    public bool TryBeginHelp()
    {
        lock (_gate)
        {
            if (_turn != Turn.HelperCalled || _isWoken)
            {
                return false;
            }

            _turn = Turn.Helper;
            return true;
        }
    }

    /// <summary>The helper goes; what still waits is the reader's.</summary>
    public void EndHelp()
    {
        lock (_gate)
        {
            _turn = Turn.Nobody;
            PulseIfDue();
        }
    }

    private bool TryAdd(in QueuedInput input)
    {
        lock (_gate)
        {
            if (!_isOpen || !HasRoomFor(input))
            {
                return false;
            }

            var isIdle = _turn == Turn.Nobody && !IsReaderDue;
            Add(input with { At = time.GetTimestamp() });
            if (!input.IsBrief || callHelper is null)
            {
                LeaveToReader();
                return true;
            }

            if (!isIdle)
            {
                return true; // somebody is at work, or on the way
            }

            _turn = Turn.HelperCalled;
        }

        callHelper();
        return true;
    }

    private bool HasRoomFor(in QueuedInput input) => input.Work is not null ? _work < maxWork
        : _messages + input.Count <= maxMessages && (input.Several is null || _bytes == 0 || _bytes + input.Several.Bytes <= maxBytes);

    private void LeaveToReader()
    {
        _isWoken |= _turn == Turn.HelperCalled;
        PulseIfDue();
    }

    private void PulseIfDue()
    {
        if (IsReaderDue)
        {
            Monitor.Pulse(_gate);
        }
    }

    private void Add(in QueuedInput input)
    {
        if (_count == _ring.Length)
        {
            Grow();
        }

        var end = _first + _count;
        _ring[end < _ring.Length ? end : end - _ring.Length] = input;
        _count++;
        _messages += input.Messages;
        _bytes += input.Several?.Bytes ?? 0;
        _work += input.Work is null ? 0 : 1;
    }

    private QueuedInput TakeFirst()
    {
        var first = _ring[_first];
        _ring[_first] = default;
        _first = _first + 1 == _ring.Length ? 0 : _first + 1;
        _count--;
        _messages -= first.Messages;
        _bytes -= first.Several?.Bytes ?? 0;
        _work -= first.Work is null ? 0 : 1;
        return first;
    }

    private void Grow()
    {
        var larger = new QueuedInput[Math.Min(_ring.Length * 2, maxWork + maxMessages)];
        for (var index = 0; index < _count; index++)
        {
            larger[index] = _ring[(_first + index) % _ring.Length];
        }

        (_ring, _first) = (larger, 0);
    }
}
