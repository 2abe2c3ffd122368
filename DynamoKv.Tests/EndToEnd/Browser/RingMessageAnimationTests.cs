// Tests the message animation on the ring. The user's own messages are highlighted and stay visible briefly after
// delivery, and a lost message leaves a cross.
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class RingMessageAnimationTests(BrowserFixture fixture) : BrowserTest
{
    /// <summary>
    /// A script that sets up a canvas with a manual clock and records each frame's labels, dots and crosses.
    /// </summary>
    private const string SetUpCanvasScript =
        """
        async () => {
          let time = 0, drawn, last;
          performance.now = () => time;
          const pen = CanvasRenderingContext2D.prototype;
          const watch = (name, note) => {
            const real = pen[name];
            pen[name] = function (...words) { note(this, ...words); return real.apply(this, words); };
          };
          watch('clearRect', () => { drawn = { words: {}, dots: 0, crosses: [] }; });
          watch('fillText', (context, text) => { drawn.words[text] = Number(context.font.match(/([0-9.]+)px/)[1]); });
          watch('arc', (context, x, y, radius) => { if (radius === 3) drawn.dots++; });
          watch('lineTo', (context, x, y) => { last = [x, y]; });
          const red = getComputedStyle(document.documentElement).getPropertyValue('--look-lost').toLowerCase();
          watch('stroke', context => { if (context.strokeStyle === red && context.lineWidth === 4) drawn.crosses.push([last[0] + 9, last[1] - 9]); });
          const { start } = await import('/js/motion.js');
          window.begin = places => {
            const canvas = document.body.appendChild(document.createElement('canvas'));
            canvas.style.width = '540px';
            const motion = start(canvas, places, 540, 'lost');
            return async (at, what) => {
              time = at;
              motion.frame({ now: 500, rate: 0.001, reset: false, messages: [], lost: [], own: '', ...what });
              await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));
              return drawn;
            };
          };
        }
        """;

    /// <summary>
    /// A script that animates two concurrent messages and returns each frame's labels and font sizes.
    /// </summary>
    private const string TwoMessagesScript =
        """
        async () => {
          const at = begin([[100, 100, 30], [400, 100, 30], [100, 400, 30], [400, 400, 30]]);
          const messages = [[1, 0, 1, 1, 0, 1000, 0, 1], [2, 2, 3, 1, 0, 1000, 0, 1]];
          return {
            before: (await at(0, { reset: true, messages, signs: ['mine', 'theirs'], requests: ['A#1', 'B#1'] })).words,
            underWay: (await at(100, { own: 'A#1' })).words,
            arrived: (await at(2000, { now: 1e6 })).words,
            later: (await at(5000, { now: 2e6, messages: [[3, 2, 3, 1, 1.9e6, 3e6, 0, 1]], signs: ['theirs'], requests: ['B#2'] })).words,
          };
        }
        """;

    /// <summary>A script that animates the given number of parallel messages and counts the labels and dots.</summary>
    private const string ParallelMessagesScript =
        """
        async count => {
          const rows = Array.from({ length: count }, (_, row) => 20 + row * 41);
          const at = begin(rows.flatMap(y => [[20, y, 5], [520, y, 5]]));
          const messages = rows.map((_, row) => [row + 1, 2 * row, 2 * row + 1, 1, 0, 1000, 0, 1]);
          const { words, dots } = await at(0, { reset: true, messages, signs: rows.map((_, row) => `v${row}`), requests: rows.map(() => 'B#1') });
          return [Object.keys(words).length, dots];
        }
        """;

    /// <summary>
    /// A script that animates a lost message and a later request, and returns each frame's loss markers.
    /// </summary>
    private const string LostMessageScript =
        """
        async () => {
          const at = begin([[100, 100, 30], [400, 100, 30], [100, 400, 30], [400, 400, 30]]);
          const moments = [
            await at(0, { reset: true, messages: [[1, 0, 1, 1, 0, 1000, 1, 1]], signs: ['milk'], requests: ['B#1'] }),
            await at(100, { now: 2000 }),
            await at(60000, { now: 3000 }),
            await at(60100, { now: 3100, messages: [[2, 2, 3, 1, 3000, 9000, 0, 1]], signs: ['tea'], requests: ['B#2'] }),
          ];
          return moments.map(moment => moment.crosses);
        }
        """;

    [Fact]
    public async Task Only_the_users_own_message_is_enlarged_and_labeled()
    {
        await using var watched = await OpenAsync();

        var frames = await watched.Page.EvaluateAsync<Dictionary<string, Dictionary<string, double>>>(TwoMessagesScript);

        Assert.Equal(["mine", "theirs"], frames["before"].Keys.Order());
        Assert.Equal(frames["before"]["theirs"], frames["before"]["mine"]);
        Assert.Equal(["mine"], frames["underWay"].Keys);
        Assert.True(frames["underWay"]["mine"] > 1.2 * frames["before"]["theirs"], "The user's own message is not larger than the other message.");
        Assert.Equal(["mine"], frames["arrived"].Keys);
        Assert.Contains("theirs", frames["later"].Keys);
        watched.AssertNoErrors();
    }

    [Theory]
    [InlineData(12, 12, 0)]
    [InlineData(13, 0, 13)]
    public async Task More_than_twelve_messages_in_flight_are_drawn_as_dots(int count, int labels, int dots)
    {
        await using var watched = await OpenAsync();

        Assert.Equal([labels, dots], await watched.Page.EvaluateAsync<int[]>(ParallelMessagesScript, count));
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_red_cross_marks_a_lost_message_until_the_next_request()
    {
        await using var watched = await OpenAsync();

        var crosses = await watched.Page.EvaluateAsync<double[][][]>(LostMessageScript);

        Assert.Empty(crosses[0]);
        var position = Assert.Single(crosses[1]);
        Assert.InRange(position[0], 200, 350); // The cross is between the two nodes.
        Assert.InRange(position[1], 80, 130);
        Assert.Equal(position, Assert.Single(crosses[2]));
        Assert.Empty(crosses[3]);
        watched.AssertNoErrors();
    }

    private async Task<MonitoredBrowserPage> OpenAsync()
    {
        var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/help", new BrowserNewContextOptions { ReducedMotion = ReducedMotion.NoPreference });
        await watched.Page.EvaluateAsync(SetUpCanvasScript);
        return watched;
    }
}
