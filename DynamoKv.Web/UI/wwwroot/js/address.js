// Builds URLs that contain a run's recipe, so that opening one in another browser reproduces the run (RunRecipe.cs).

const recipeParameters = ['s', 'seed', 'did', 'file'];

export function withRecipe(address, parameters) {
  const url = new URL(address.replace('#?', '?'));
  const queryParts = url.search.slice(1).split('&').filter(part => part !== '' && !recipeParameters.includes(part.split('=')[0]));
  if (parameters !== '') queryParts.push(parameters);
  url.search = queryParts.join('&');
  url.hash = '';
  return url.href;
}

// On the static site, moves the query into the fragment, as HostingMode.FormatSharedLink does. fragment-query.js moves it back.
export function toSharedLink(address) {
  return 'staticSite' in document.documentElement.dataset ? new URL(address.replace(/^([^?#]*)\?/, '$1#?')).href : address;
}
