// Ranks the sections of the manual for a query. ManualSearchIndex.cs writes the sections.
import MiniSearch from './lib/minisearch.js';

const maxResults = 10;
const maxQueryLength = 500;
const rerankedResults = 100;
const maxTaskTerms = 4;
const taskBoost = 2;
const excerptLength = 170;
const excerptLead = 40;

// A word, or a name such as --tombstone-grace, DynamoKv:Limits:MaxConnections or cluster.quorum.w.
const namePattern = /[\p{L}\p{N}]+(?:[-_.:][\p{L}\p{N}]+)*/gu;
const stopWords = new Set(('a an and are as at be by can do does for from how i if in into is it its make me much my ' +
  'of on or should that the there this to want was we what when where which why will with you your').split(' '));

// Removed in this order, so that "expires", "expired", "expiry" and "expiration" match.
const endings = [
  /(?<![su])s$/, /(?<=[aeiouy].*[^e])(ing|ed)$/, /(?<=.{4})(ation|ate|at|al)$/, /(?<=.{3})(ie|e|i|y)$/,
  /(?<=..([^aeiou]))\1$/,
];

/** Downloads the index, and returns a function that finds the best sections for a query. */
export async function loadSearch() {
  const response = await fetch(new URL('search-index.json', import.meta.url));
  if (!response.ok) throw new Error(`The index returned status ${response.status}.`);
  const sections = await response.json();
  const index = new MiniSearch({ fields: ['title', 'page', 'text'], tokenize, processTerm: term => term });
  index.addAll(sections.map(({ page, heading, lines }, id) =>
    ({ id, page, title: heading ?? page, text: lines.join('\n') })));
  return query => search(index, sections, query.slice(0, maxQueryLength));
}

function search(index, sections, query) {
  const queryTerms = [...new Set(tokenize(query))];
  const isKnown = term => index.search(term, { tokenize: text => [text] }).length > 0;
  const isUnknownWord = term => /^\p{L}+$/u.test(term) && !isKnown(term);
  const hits = index.search(query, {
    tokenize: () => queryTerms,
    boost: { title: 3, page: 0.7 },
    prefix: (term, position) => position === queryTerms.length - 1 && isUnknownWord(term),
    fuzzy: term => term.length > 4 && isUnknownWord(term) && 0.2,
  });
  const phrases = getPhrases(query);
  return hits.slice(0, rerankedResults)
    .map(hit => rerank(hit, sections[hit.id], queryTerms, phrases))
    .sort((left, right) => right.score - left.score)
    .slice(0, maxResults)
    .map(({ section: { address, page, heading }, line, terms }) =>
      ({ address, page, heading, excerpt: createExcerpt(line, terms) }));
}

// MiniSearch ignores the order and distance of words. A section ranks higher if its heading and one paragraph or table
// row have most of the query's words, or repeat a part of the query, as they do for a pasted error message.
function rerank(hit, section, queryTerms, phrases) {
  const terms = new Set(hit.terms);
  const measure = text => {
    const share = new Set(tokenize(text).filter(term => terms.has(term))).size / Math.max(queryTerms.length, terms.size);
    const words = normalize(text);
    return share + Math.min(phrases.filter(phrase => words.includes(phrase)).length, 4) / 2;
  };
  const best = section.lines.map(line => ({ line, closeness: measure(line) }))
    .reduce((left, right) => right.closeness > left.closeness ? right : left, { line: '', closeness: -1 });
  const title = section.heading ?? section.page;
  const line = measure(title) >= best.closeness ? section.lines[0] ?? '' : best.line;
  const boost = isHeadingOfTask(title, queryTerms, terms) ? taskBoost : 1;
  return { section, terms, line, score: hit.score * (1 + measure(`${title} ${best.line}`)) ** 3 * boost };
}

// A short query names a task with the action first, and so does a heading, at most after an adjective. For "restore a
// backup", such a heading must outrank one that names only the object, however often that section repeats it.
function isHeadingOfTask(title, queryTerms, foundTerms) {
  return queryTerms.length <= maxTaskTerms && queryTerms.every(term => foundTerms.has(term)) &&
    tokenize(title).slice(0, 2).includes(queryTerms[0]);
}

// Returns every three consecutive words of the query, or the whole query if it has two.
function getPhrases(query) {
  const words = normalize(query).trim().split(' ');
  const length = Math.max(2, Math.min(3, words.length));
  return words.slice(length - 1).map((_, start) => ` ${words.slice(start, start + length).join(' ')} `);
}

function normalize(text) {
  return ` ${(text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).join(' ')} `;
}

// A name is found as a whole, by each of its segments, and by each of its words. "Roll back" is one word, because
// its stem would otherwise match a rolling upgrade.
function tokenize(text) {
  return (text.replace(/\broll(?:s|ed|ing)? back\b/gi, 'rollback').match(namePattern) ?? []).flatMap(name => {
    const parts = [name, ...name.split(/[.:]/), ...name.split(/[-_.:]|(?<=\p{Ll})(?=\p{Lu})/u)];
    return [...new Set(parts.map(part => part.toLowerCase()))].filter(part => !stopWords.has(part)).map(stem);
  });
}

function stem(word) {
  const isOrdinaryWord = /^[a-z]{4,30}$/.test(word) && word !== 'https';
  return isOrdinaryWord ? endings.reduce((rest, ending) => rest.replace(ending, ''), word) : word;
}

// Returns the part of a line that starts shortly before its first match, divided into matches and other text.
function createExcerpt(line, terms) {
  const matches = [...line.matchAll(namePattern)].filter(([name]) => tokenize(name).some(term => terms.has(term)));
  const first = matches[0]?.index ?? 0;
  const start = first < excerptLength / 2 ? 0 : line.lastIndexOf(' ', first - excerptLead) + 1;
  const space = line.indexOf(' ', start + excerptLength);
  const end = space < 0 ? line.length : space;
  const parts = [{ text: start > 0 ? '… ' : '' }];
  let position = start;
  for (const { 0: name, index } of matches.filter(match => match.index < end)) {
    parts.push({ text: line.slice(position, index) }, { text: name, isMatch: true });
    position = index + name.length;
  }

  return [...parts, { text: line.slice(position, end) + (end < line.length ? ' …' : '') }];
}
