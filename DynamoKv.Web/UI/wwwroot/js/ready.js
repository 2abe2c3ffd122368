// Provides window.whenPageReady, which resolves once the page's scripts have started and its stored data has loaded.

// Messages to .NET are ordered, so a call that follows a render sees the scripts that this render starts. Finished work
// can cause another render, so the page is ready only after consecutive rounds in which nothing new has started.
const quietRoundsNeeded = 2;

export function exposeReadySignal(pendingScripts) {
  window.whenPageReady = async () => {
    for (let quietRounds = 0, previous; quietRounds < quietRoundsNeeded;) {
      await new Promise(requestAnimationFrame); // resize observers report once per frame
      const started = await pendingScripts.invokeMethodAsync('WaitForPendingAsync');
      quietRounds = started === previous ? quietRounds + 1 : 0;
      previous = started;
    }
    return true;
  };
  return { stop: () => { delete window.whenPageReady; } };
}
