// The CQL editor. Its text stays in this page's memory only, because statements may contain passwords.
import * as api from '../api.js';
import { h, update } from '../dom.js';
import { latency, plural } from '../format.js';
import { highlight, withoutLiterals } from '../highlight.js';
import { card, empty, notice } from '../widgets.js';
import { adviceView } from './advice.js';
import { Completion } from './completion.js';
import { download, FORMATS } from './download.js';
import { StatementHistory } from './history.js';
import { planTable, rowTable } from './results.js';

const CONSISTENCY_LEVELS = 'LOCAL_ONE ONE TWO THREE LOCAL_QUORUM QUORUM EACH_QUORUM ALL ANY LOCAL_SERIAL SERIAL'.split(
  ' ',
);
const PAGE_SIZES = ['100', '10', '1000'];
const EXPLAIN = /^explain\s+(analyze\s+)?/i;

/** @param {string[]} choices */
const select = (choices) =>
  h(
    'select',
    {},
    choices.map((choice) => h('option', {}, choice)),
  );

/** A transparent text area over a coloured copy of its text. */
function codeArea() {
  const input = h('textarea', {
    'aria-label': 'CQL statements',
    placeholder: 'SELECT * FROM system.local;',
    spellcheck: 'false',
    autocomplete: 'off',
  });
  const copy = h('pre', { 'aria-hidden': 'true' });
  // The line break gives a trailing empty line its height.
  const paint = () => update(copy, highlight(input.value), '\n');
  input.addEventListener('input', paint);
  return { input, copy, paint, element: h('div', { class: 'editor' }, h('div', {}, copy, input)) };
}

/** The statements in the selection, or else the one at the cursor. @param {HTMLTextAreaElement} input */
async function chosenStatements({ value, selectionStart, selectionEnd }) {
  if (selectionStart < selectionEnd) return api.split(value.slice(selectionStart, selectionEnd));
  const all = await api.split(value);
  // A cursor right after a semicolon belongs to the statement that it ends.
  const cursor = value[selectionStart - 1] === ';' ? selectionStart - 1 : selectionStart;
  const index = all.findLastIndex(({ start }) => start <= cursor);
  return all.slice(Math.max(0, index)).slice(0, 1);
}

/** Runs statements and pages through the result of the last one. */
class Results {
  #summary = h('span', { role: 'status' });
  #previous = h('button', { hidden: true }, 'Previous');
  #next = h('button', { hidden: true }, 'Next');
  #cancel = h('button', { hidden: true }, 'Stop waiting');
  #content = h('div', { class: 'result' }, empty('Run a statement to see its result.'));
  #downloads = h('span', { class: 'downloads', hidden: true });
  element = card('Result', [this.#summary, this.#cancel, this.#previous, this.#next, this.#downloads], this.#content);

  /** The request of each page up to the shown one. @type {api.CqlRequest[]} */
  #pages = [];
  /** @type {api.CqlRequest | undefined} */
  #nextPage;
  /** @type {AbortController | undefined} */
  #running;
  /** A download continues from the first page, so it never repeats a write. @type {[api.CqlRequest, api.CqlResult] | undefined} */
  #firstPage;
  #append;

  /** @param {(...statements: string[]) => void} append adds statements to the editor */
  constructor(append) {
    this.#append = append;
    for (const format of FORMATS) {
      const button = h('button', { title: 'Download all pages' }, `Download ${format.name}`);
      button.addEventListener('click', () => this.run(() => this.#download(format)));
      this.#downloads.append(button);
    }
    this.#cancel.addEventListener('click', () => this.#running?.abort());
    this.#previous.addEventListener('click', () => this.run(() => this.show(this.#pages.slice(0, -1))));
    this.#next.addEventListener('click', () => this.run(() => this.show(this.#pages.concat(this.#nextPage ?? []))));
  }

  /** @param {import('./download.js').Format} format */
  async #download(format) {
    if (!this.#firstPage) return;
    const signal = this.#running?.signal;
    const report = (/** @type {string} */ text) => update(this.#summary, text);
    try {
      const rows = await download(
        format,
        ...this.#firstPage,
        (rows) => report(`fetched ${plural(rows, 'row')}`),
        signal,
      );
      report(`downloaded ${plural(rows, 'row')}`);
    } catch (error) {
      if (!signal?.aborted) throw error;
      report('download cancelled');
    }
  }

  /** Shows the task's failure. Does nothing while another task runs. @param {() => Promise<unknown>} task */
  async run(task) {
    if (this.#running) return;
    const running = (this.#running = new AbortController());
    this.element.ariaBusy = 'true';
    this.#cancel.hidden = false;
    try {
      await task();
    } catch (error) {
      const message = running.signal.aborted ? 'Stopped waiting. A write may still be applied.' : api.messageOf(error);
      this.#previous.hidden = this.#next.hidden = this.#downloads.hidden = true;
      update(this.#summary);
      this.#content.classList.remove('limited');
      this.#content.replaceChildren(notice('bad', message));
      if (error instanceof api.ApiError && error.advice) this.#content.append(adviceView(error.advice, this.#append));
    } finally {
      this.#running = undefined;
      this.element.ariaBusy = 'false';
      this.#cancel.hidden = true;
    }
  }

  /** Fetches and shows the last of these pages. @param {api.CqlRequest[]} pages @param {string[]} warnings so far */
  async show(pages, warnings = []) {
    const request = /** @type {api.CqlRequest} */ (pages.at(-1));
    const result = await api.cql(request, this.#running?.signal);
    this.#pages = pages;
    if (pages.length === 1) this.#firstPage = [request, result];
    this.#downloads.hidden = !result.columns;
    this.#nextPage = result.paging_state ? { ...request, paging_state: result.paging_state } : undefined;
    const isPlan = EXPLAIN.test(request.statement);
    const isPaged = pages.length > 1 || this.#nextPage !== undefined;
    this.#previous.hidden = this.#next.hidden = !isPaged;
    this.#previous.disabled = pages.length === 1;
    this.#next.disabled = !this.#nextPage;
    const size = isPlan ? 'query plan' : result.rows && plural(result.rows.length, 'row');
    const facts = [isPaged && `page ${pages.length}`, size, latency(result.micros / 1e6)];
    update(this.#summary, facts.filter(Boolean).join(' · '));
    this.#content.classList.toggle('limited', !isPlan);
    this.#content.replaceChildren(
      ...[...warnings, ...result.warnings].map((warning) => notice('warn', warning)),
      isPlan ? planTable(result) : rowTable(result),
    );
    return result;
  }
}

export function editor() {
  const { input, copy, paint, element: area } = codeArea();
  const keyspace = h('input', { size: 14, spellcheck: 'false' });
  const consistency = select(CONSISTENCY_LEVELS);
  const pageSize = select(PAGE_SIZES);
  const results = new Results(append);
  const history = new StatementHistory(append);
  const completion = new Completion(input, copy, () => keyspace.value);

  /** Adds statements, ready for Run, without running them. @param {...string} statements */
  function append(...statements) {
    const text = input.value.trimEnd();
    const code = withoutLiterals(text).trimEnd();
    const ended = code === '' || code.endsWith(';') ? text : `${text.slice(0, code.length)};${text.slice(code.length)}`;
    const before = ended && `${ended}\n`;
    input.value = before + statements.join('\n');
    paint();
    input.focus();
    input.setSelectionRange(before.length, input.value.length);
    area.scrollTop = area.scrollHeight;
  }

  /** @param {string} explain the prefix that asks for a plan; empty to execute */
  async function execute(explain) {
    const statements = await chosenStatements(input);
    if (statements.length === 0) throw new Error('There is no statement to run.');
    /** @type {string[]} */
    const warnings = [];
    for (const [i, { text, is_storable }] of statements.entries()) {
      const request = {
        statement: explain ? explain + text.replace(EXPLAIN, '') : text,
        keyspace: keyspace.value || undefined,
        consistency: consistency.value,
        page_size: Number(pageSize.value),
      };
      const result = await results.show([request], warnings).catch((error) => {
        // Text that is not CQL may be a password on its own, such as a selected part of a statement.
        if (is_storable && error.code && error.code !== 'SYNTAX_ERROR') history.add(text);
        if (statements.length > 1) error.message = `Statement ${i + 1} of ${statements.length}: ${error.message}`;
        throw error;
      });
      if (is_storable) history.add(text);
      warnings.push(...result.warnings);
      keyspace.value = result.keyspace ?? keyspace.value;
    }
  }

  /** @param {string} label @param {string} title @param {string} explain */
  function button(label, title, explain) {
    const element = h('button', { title, class: explain ? '' : 'primary' }, label);
    element.addEventListener('click', () => results.run(() => execute(explain)));
    return element;
  }

  const run = button('Run', 'Run the selection, or the statement at the cursor (Ctrl+Enter)', '');
  input.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    run.click();
  });
  const toolbar = h(
    'div',
    { class: 'toolbar' },
    run,
    button('Explain', 'Show the plan without running the statement', 'EXPLAIN '),
    button('Analyze', 'Run a SELECT and show the work of each replica', 'EXPLAIN ANALYZE '),
    h('label', {}, 'Keyspace', keyspace),
    h('label', {}, 'Consistency', consistency),
    h('label', {}, 'Page size', pageSize),
  );
  const help = 'Ctrl+Enter runs the selection, or the statement at the cursor · Tab or Ctrl+Space completes';
  return {
    title: 'CQL',
    element: h(
      'div',
      { class: 'stack' },
      card('Editor', help, area, completion.element, toolbar),
      results.element,
      history.element,
    ),
    open: () => input.focus(),
    append,
    loadHistory: history.load.bind(history),
  };
}
