// The CQL editor. Its text stays in this page's memory only, because statements may contain passwords.
import * as api from '../api.js';
import { h, update } from '../dom.js';
import { latency, plural } from '../format.js';
import { highlight } from '../highlight.js';
import { card, empty, notice } from '../widgets.js';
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
  return { input, paint, element: h('div', { class: 'editor' }, h('div', {}, copy, input)) };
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
  element = card('Result', [this.#summary, this.#cancel, this.#previous, this.#next], this.#content);

  /** The request of each page up to the shown one. @type {api.CqlRequest[]} */
  #pages = [];
  /** @type {api.CqlRequest | undefined} */
  #nextPage;
  /** @type {AbortController | undefined} */
  #running;

  constructor() {
    this.#cancel.addEventListener('click', () => this.#running?.abort());
    this.#previous.addEventListener('click', () => this.run(() => this.show(this.#pages.slice(0, -1))));
    this.#next.addEventListener('click', () => this.run(() => this.show(this.#pages.concat(this.#nextPage ?? []))));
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
      this.#previous.hidden = this.#next.hidden = true;
      update(this.#summary);
      update(this.#content, notice('bad', message));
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
  const { input, paint, element: area } = codeArea();
  const keyspace = h('input', { size: 14, spellcheck: 'false' });
  const consistency = select(CONSISTENCY_LEVELS);
  const pageSize = select(PAGE_SIZES);
  const results = new Results();

  /** @param {string} explain the prefix that asks for a plan; empty to execute */
  async function execute(explain) {
    const statements = await chosenStatements(input);
    if (statements.length === 0) throw new Error('There is no statement to run.');
    /** @type {string[]} */
    const warnings = [];
    for (const [i, { text }] of statements.entries()) {
      const request = {
        statement: explain ? explain + text.replace(EXPLAIN, '') : text,
        keyspace: keyspace.value || undefined,
        consistency: consistency.value,
        page_size: Number(pageSize.value),
      };
      const result = await results.show([request], warnings).catch((error) => {
        const position = `Statement ${i + 1} of ${statements.length}`;
        throw statements.length > 1 ? new Error(`${position}: ${api.messageOf(error)}`) : error;
      });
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
  const help = 'Ctrl+Enter runs the selection, or the statement at the cursor';
  return {
    title: 'CQL',
    element: h('div', { class: 'stack' }, card('Editor', help, area, toolbar), results.element),
    open: () => input.focus(),
    /** Adds a statement and moves the cursor to it, without running it. @param {string} statement */
    append(statement) {
      input.value = `${input.value.trimEnd()}\n${statement}`.trimStart();
      paint();
    },
  };
}
