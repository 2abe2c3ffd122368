namespace DynamoKv.Engine.RunRecords;

/// <summary>The static HTML, CSS and JavaScript of the exported replay page.</summary>
internal static class ReplayTemplate
{
    public const string HeadHtml = """
        <!doctype html>
        <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1"><title>{{title}}</title>
        <style>
        :root{color-scheme:light dark}
        body{font:16px/1.5 system-ui,sans-serif;max-width:72rem;margin:0 auto;padding:1rem;background:Canvas;color:CanvasText;overflow-wrap:anywhere}
        th{overflow-wrap:normal}
        h1{margin:.2rem 0}h2{margin:1.4rem 0 .4rem}.summary{font-size:1.15rem;margin:.2rem 0}.narrow{display:none}
        table{border-collapse:collapse;width:100%}th,td{text-align:left;vertical-align:top;padding:.3rem .6rem;border-bottom:1px solid color-mix(in srgb,CanvasText 25%,Canvas)}
        :root{--n0:light-dark(#0072b2,#56b4e9);--n1:light-dark(#d55e00,#ff8a4c);--n2:light-dark(#009e73,#2bbf94);--n3:light-dark(#cc79a7,#e79ac6);--n4:light-dark(#6b4fa3,#b7a1f0);
        --n5:light-dark(#8a5a2b,#d3a679);--n6:light-dark(#6f7600,#b5bd3c)}
        #said{font-size:1.25rem;font-weight:700;min-height:3.2rem;margin:.2rem 0}
        .slip rect{fill:light-dark(#ffd84d,#ffe14d);stroke:#14181f}.slip text{fill:#14181f;font-weight:700}.away rect{fill:Canvas;stroke:currentColor}.away text{fill:currentColor}
        .good{color:light-dark(#00693e,#5fd39a)}.bad{color:light-dark(#b3261e,#ff8a80)}.open{color:light-dark(#7a5900,#ffd166)}
        svg{max-width:100%;height:auto}.plots{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,30rem),1fr));gap:1rem}
        .story{display:grid;grid-template-columns:minmax(0,26rem) minmax(0,1fr);gap:1rem;align-items:start}
        #captions{height:26rem;overflow:auto;border:1px solid color-mix(in srgb,CanvasText 25%,Canvas);padding:0;margin:0;list-style:none}
        #captions li{padding:.2rem .6rem;cursor:pointer;display:grid;grid-template-columns:5.2rem 1.4rem 1fr}
        #captions time{font-variant-numeric:tabular-nums;opacity:.75}
        #captions li[aria-current]{background:color-mix(in srgb,Highlight 30%,Canvas);outline:2px solid Highlight;outline-offset:-2px}
        .controls{display:flex;gap:.6rem;align-items:center;flex-wrap:wrap}.controls input{flex:1;min-width:12rem}
        #captions .gap{border-top:2px dashed color-mix(in srgb,CanvasText 60%,Canvas)}
        #story summary{cursor:pointer;font-size:.875rem}#story pre{white-space:pre-wrap;margin:.2rem 0;padding:.3rem .6rem;background:color-mix(in srgb,CanvasText 8%,Canvas)}
        button{font:inherit;padding:.2rem .8rem}
        @media(max-width:44rem){.story{grid-template-columns:1fr}thead{display:none}tr{display:block;padding:.4rem 0;border-bottom:1px solid color-mix(in srgb,CanvasText 25%,Canvas)}
        td{display:block;border:0;padding:.1rem 0}.narrow{display:inline}#captions{height:16rem}}
        </style></head><body>

        """;

    public const string PlayerHtml = """
        <h2>Replay</h2>
        <p id="said"></p>
        <div class="controls"><button id="play" type="button">Play</button>
        <button id="back" type="button" aria-label="Previous event">&#8592;</button><button id="next" type="button" aria-label="Next event">&#8594;</button>
        <input id="cursor" type="range" min="0" value="0" aria-label="Playback position"><output id="time"></output></div>
        <div class="story"><div><svg id="ring" viewBox="0 0 420 420" width="420" role="img" aria-label="Nodes and in-flight messages"></svg>
        <p id="key"></p><p id="faults" aria-live="polite"></p></div>
        <ol id="captions" tabindex="0" aria-label="Events"></ol></div>
        <p id="whole"></p>

        """;

    public const string PlayerScript = """
        const by = id => document.getElementById(id), svg = (name, at, text) => {
          const one = document.createElementNS('http://www.w3.org/2000/svg', name);
          for (const key in at) one.setAttribute(key, at[key]);
          if (text) one.textContent = text;
          return one;
        };
        const place = {}; let shown = 0, timer = 0;
        replay.nodes.forEach((node, index) => {
          const angle = index / replay.nodes.length * 2 * Math.PI - Math.PI / 2;
          place[node] = [210 + 160 * Math.cos(angle), 210 + 160 * Math.sin(angle)];
        });
        const more = ', covering the start of the run and the time around each fault and verdict. Dashed lines mark omitted events. See the event log for the full run.';
        by('whole').textContent = `This replay shows ${replay.frames.length} events${replay.isWhole ? '.' : more}`;
        by('cursor').max = Math.max(0, replay.frames.length - 1);
        replay.frames.forEach((frame, index) => {
          const line = document.createElement('li');
          const at = document.createElement('time'), mark = document.createElement('span'), text = document.createElement('span');
          at.textContent = `${(frame.t / 1000).toFixed(3)} s`;
          mark.textContent = { request: '\u25b8', success: '\u2713', trouble: '!', fault: '\u2717', mended: '+' }[frame.tone] || '';
          mark.className = { success: 'good', mended: 'good', trouble: 'open', fault: 'bad' }[frame.tone] || '';
          mark.title = frame.tone;
          text.textContent = frame.text;
          line.append(at, mark, text);
          if (frame.gap) line.className = 'gap';
          line.onclick = () => show(index);
          by('captions').append(line);
        });
        const still = matchMedia('(prefers-reduced-motion: reduce)').matches, pace = 450;
        const size = Math.min(26, 420 / replay.nodes.length), colour = index => `var(--n${index % 7})`;
        function slip(x, y, words, away) {
          const one = svg('g', { class: away ? 'slip away' : 'slip' }), width = 14 + 7.6 * words.length;
          one.append(svg('rect', { x: x - width / 2, y: y - 9, width, height: 18, rx: 2 }), svg('text', { x, y: y + 4.5, 'text-anchor': 'middle', 'font-size': 13 }, words));
          return one;
        }
        // The picture of a frame; share tells how far the messages have come since the one before.
        function draw(frame, before, share) {
          const ring = by('ring'), was = new Map((before ? before.messages : []).map(one => [one[0], one])), now = new Set(frame.messages.map(one => one[0]));
          ring.replaceChildren(svg('circle', { cx: 210, cy: 210, r: 160, fill: 'none', stroke: 'currentColor', 'stroke-opacity': .35 }));
          const under = frame.messages.map(one => [one, was.has(one[0]) ? was.get(one[0])[3] : 0, one[3]]);
          if (share < 1) for (const one of was.values()) if (!now.has(one[0])) under.push([one, one[3], 1]); // it arrives
          for (const [[, from, to, , words], start, end] of under) {
            if (!place[from] || !place[to]) continue;
            const at = start + (end - start) * share, [x1, y1] = place[from], [x2, y2] = place[to], x = x1 + (x2 - x1) * at, y = y1 + (y2 - y1) * at;
            ring.append(svg('line', { x1, y1, x2: x, y2: y, stroke: 'currentColor', 'stroke-opacity': .3 }), words ? slip(x, y, words) : svg('circle', { cx: x, cy: y, r: 4.5, fill: 'currentColor' }));
          }
          replay.nodes.forEach((node, index) => {
            const [x, y] = place[node], down = frame.down.includes(node), paused = frame.paused.includes(node), held = frame.held && frame.held[node];
            ring.append(svg('circle', { cx: x, cy: y, r: size, fill: down ? 'Canvas' : colour(index), stroke: colour(index), 'stroke-width': 2, 'stroke-dasharray': down ? '5 3' : 'none' }),
              svg('text', { x, y: y + 5, 'text-anchor': 'middle', fill: down ? 'currentColor' : 'Canvas', 'font-weight': 700 }, node));
            if (down || paused) ring.append(svg('text', { x, y: y - size - 5, 'text-anchor': 'middle', fill: 'currentColor', 'font-size': 12 }, down ? 'down' : 'paused'));
            if (held) ring.append(slip(x, y + size, held, down));
          });
          by('key').textContent = frame.key ? `Labels show the value of ${frame.key}` : '';
        }
        let run = 0;
        function show(index) {
          if (!replay.frames.length) return;
          const last = shown;
          shown = Math.min(Math.max(index, 0), replay.frames.length - 1);
          const frame = replay.frames[shown], mine = ++run, began = performance.now();
          if (still || shown !== last + 1 || frame.gap) draw(frame, null, 1);
          else requestAnimationFrame(function step(at) {
            if (mine !== run) return;
            const share = Math.min(1, Math.max(0, (at - began) / pace));
            draw(frame, replay.frames[last], share);
            if (share < 1) requestAnimationFrame(step);
          });
          const broken = [...frame.faults, ...frame.down.map(node => node + ' is down'), ...frame.paused.map(node => node + ' is paused')];
          by('faults').textContent = broken.length ? 'Active faults: ' + broken.join('; ') : 'No active faults.';
          by('said').textContent = frame.text;
          by('cursor').value = shown;
          by('time').textContent = `${(frame.t / 1000).toFixed(3)} s, event ${frame.n}`;
          by('captions').querySelector('[aria-current]')?.removeAttribute('aria-current');
          const line = by('captions').children[shown];
          line.setAttribute('aria-current', 'true');
          by('captions').scrollTop = line.offsetTop - by('captions').offsetTop - 100;
        }
        function play() {
          if (timer) { clearInterval(timer); timer = 0; }
          else timer = setInterval(() => shown + 1 < replay.frames.length ? show(shown + 1) : play(), 1.6 * pace);
          by('play').textContent = timer ? 'Pause' : 'Play';
        }
        by('play').onclick = play; by('back').onclick = () => show(shown - 1); by('next').onclick = () => show(shown + 1);
        by('cursor').oninput = event => show(+event.target.value);
        by('captions').onkeydown = event => {
          const step = { ArrowDown: 1, ArrowUp: -1, PageDown: 10, PageUp: -10 }[event.key];
          if (step) { show(shown + step); event.preventDefault(); }
        };
        function showLine(line) { let index = replay.frames.findIndex(frame => frame.n >= line); show(index < 0 ? replay.frames.length - 1 : index); }
        function toLine(line) { showLine(line); by('ring').scrollIntoView({ block: 'center' }); }
        for (const link of document.querySelectorAll('[data-line]')) link.onclick = () => toLine(+link.dataset.line);
        const story = document.querySelector('#story [data-fault]') || document.querySelector('#story [data-line]');
        if (location.hash.length > 1) toLine(+location.hash.slice(1));
        else if (story) showLine(+story.dataset.line);
        else show(replay.frames.findIndex(frame => frame.tone === 'request'));

        """;
}
