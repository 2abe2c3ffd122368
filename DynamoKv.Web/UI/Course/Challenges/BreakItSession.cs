using System.Collections.Concurrent;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Course.Challenges;

/// <summary>Plays the moves of a Break it challenge in the judge's own game, and mirrors them on the stage.</summary>
/// <param name="onChanged">Called after the answer or the problem has changed.</param>
internal sealed class BreakItSession(ChallengeStart start, ChallengeStage stage, Action onChanged) : IChallengeSession
{
    /// <summary>The moves of the initial answer that have not been played yet.</summary>
    private readonly Queue<LessonAct> _pending = new(start.Answer.Moves);

    /// <summary>The position before each move.</summary>
    private readonly Stack<PlaybackPosition> _origins = [];

    private ChallengeGame? _game;

    public BreakIt Rules { get; } = start.Challenge.BreakIt!;

    public ChallengeAttempt Attempt { get; private set; } = new(ChallengeAnswer.Empty, null);

    public string? Problem { get; private set; }

    /// <summary>The client that sends the player's requests.</summary>
    public string Client { get; private set; } = start.Challenge.BreakIt!.Clients[0];

    /// <summary>The contexts that the request form shows and sends for <see cref="Client"/>.</summary>
    public CausalContextCache Contexts { get; private set; } = new();

    /// <summary>How often moves were taken back. Each time, the form's last response becomes outdated.</summary>
    public int Rewinds { get; private set; }

    public bool IsReplaying => _game is not null && _pending.Count > 0;

    public bool CanMove => !IsReplaying && Attempt.Verdict is { IsSolved: false } && _origins.Count < Rules.MaxMoves;

    private ChallengeGame Game => _game ?? throw new InvalidOperationException("The challenge has not begun.");

    private PlaybackPosition Head => new(Game.Run.Log.Count, Game.Run.Now);

    public void Begin()
    {
        // The server's limits on the size of a cluster apply before the game simulates anything.
        if (!stage.TryOpen(start.Challenge.Scenario))
        {
            return;
        }

        Problem = UserFacingErrors.Capture(() => _game = new ChallengeGame(start.Challenge));
        if (_game is null)
        {
            return;
        }

        Problem = start.Answer.Settings.IsEmpty ? null : ChallengeText.NotMoves;
        if (start.IsAnimated && IsReplaying)
        {
            ReplayNextMove();
        }
        else
        {
            SkipReplay();
        }
    }

    /// <summary>Plays and animates a move. Returns why the move was refused, or null if it was played.</summary>
    public string? Play(LessonAct move)
    {
        Problem = CanMove ? TryPlay(move) : ChallengeText.NoMoveNow;
        var refusal = Problem;
        if (refusal is null)
        {
            Show(isAnimated: true);
        }
        else
        {
            Problem = move is LessonAct.Ask ? null : refusal; // The request form shows its own errors.
            onChanged();
        }

        return refusal;
    }

    /// <summary>Returns the request that the last move sent, or null if it sent none.</summary>
    public OperationView? FindLastRequest() => Game.Answer.Moves is [.., LessonAct.Ask]
        ? Game.Player.Look(Head.Event).Snapshot.Operations
            .Where(request => request.StartedAt >= _origins.Peek().Time)
            .FirstOrDefault(request => Game.Player.ClientNames.ContainsKey(request.Id))
        : null;

    public void SelectClient(string? client)
    {
        Client = Rules.Clients.FirstOrDefault(name => name == client) ?? Client;
        LoadContexts();
    }

    public void SkipReplay()
    {
        while (IsReplaying)
        {
            PlayPendingMove();
        }

        Show(isAnimated: false);
    }

    public void Undo() => Rewind(() =>
    {
        if (_origins.TryPop(out _))
        {
            Game.Undo();
        }
    });

    public void StartAgain() => Rewind(() =>
    {
        Game.Dispose();
        _game = new ChallengeGame(start.Challenge);
        _origins.Clear();
    });

    public void Dispose() => _game?.Dispose();

    private void Rewind(Action takeBack)
    {
        _pending.Clear();
        (Problem, Rewinds) = (null, Rewinds + 1);
        takeBack();
        Show(isAnimated: false);
    }

    private void ReplayNextMove()
    {
        if (IsReplaying)
        {
            Show(isAnimated: PlayPendingMove());
        }
    }

    private bool PlayPendingMove()
    {
        if (TryPlay(_pending.Dequeue()) is not { } refusal)
        {
            return true;
        }

        Problem = TextTemplate.Format(ChallengeText.MoveNotReplayed, _origins.Count + 1, refusal);
        _pending.Clear();
        return false;
    }

    private string? TryPlay(LessonAct move)
    {
        var origin = Head;
        var refusal = Game.TryPlay(move);
        if (refusal is null)
        {
            _origins.Push(origin);
        }

        return refusal;
    }

    private void Show(bool isAnimated)
    {
        var origin = _origins.Count > 0 ? _origins.Peek() : Head;
        Attempt = new ChallengeAttempt(Game.Answer, Game.Verdict);
        LoadContexts();
        stage.Options = new StageOptions { ClientNames = Game.Player.ClientNames };
        stage.Follow(start.Challenge.Scenario, Game.Run, origin);
        if (isAnimated)
        {
            // The slow part lasts a little longer than the request, so that late acknowledgements are visible too.
            var end = FindLastRequest()?.EndedAt;
            stage.Animate(end is { } time ? time + ((time - origin.Time) / 2) : null, ReplayNextMove);
        }

        onChanged();
    }

    private void LoadContexts()
    {
        ConcurrentDictionary<Key, (CausalContext, long)> known = [];
        foreach (var key in Rules.Keys)
        {
            if (Game.Player.Clients.Of(Client, key) is { } context)
            {
                known[key] = (context, 0);
            }
        }

        Contexts = new CausalContextCache(known);
    }
}
