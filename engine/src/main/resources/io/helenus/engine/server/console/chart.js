// A live line chart of traffic samples, drawn by uPlot.
import uPlot from './uplot.js';
import { h } from './dom.js';
import { GAP_SECONDS } from './traffic.js';

/** @import { Sample } from './traffic.js' */

/**
 * @typedef {object} Line
 * @property {string} label
 * @property {string} color the name of a CSS variable that holds six hexadecimal digits
 * @property {(sample: Sample) => number | null} value
 * @property {'filled' | 'dashed' | 'alarm'} [style] an alarm is drawn only if it is not zero throughout
 */

const HEIGHT = 190;
const SPAN_SECONDS_MIN = 60;

/** @param {string} name */
const themeValue = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

/** @param {number} seconds */
const clock = (seconds) => new Date(seconds * 1000).toLocaleTimeString('en-GB');

/** Reads the data, because uPlot's own bounds span days for a single sample. @type {uPlot.Range.Function} */
function timeRange({ data: [times] }) {
  const last = times[times.length - 1] ?? Date.now() / 1000;
  return [Math.min(times[0] ?? last, last - SPAN_SECONDS_MIN), last];
}

/** @param {Line[]} lines @param {(value: number) => string} format @returns {uPlot.Options} */
function options(lines, format) {
  /** @type {uPlot.Axis} */
  const axis = {
    font: `11px ${themeValue('--sans')}`,
    stroke: () => themeValue('--muted'),
    grid: { stroke: () => themeValue('--line'), width: 1 },
    ticks: { show: false },
  };
  return {
    width: 0,
    height: HEIGHT,
    padding: [10, 24, 0, 0],
    cursor: { y: false, drag: { x: false, y: false } },
    scales: {
      x: { range: timeRange },
      y: { range: (_, __, max) => [0, max > 0 ? max * 1.15 : 1] },
    },
    axes: [
      { ...axis, size: 28, space: 100, grid: { show: false }, values: (_, times) => times.map(clock) },
      { ...axis, size: 62, space: 36, values: (_, values) => values.map(format) },
    ],
    series: [
      { class: 'time' },
      ...lines.map(
        ({ label, color, style }) =>
          /** @type {uPlot.Series} */ ({
            label,
            class: style,
            stroke: () => themeValue(color),
            fill: style === 'filled' ? () => `${themeValue(color)}1f` : undefined,
            dash: style === 'dashed' ? [4, 4] : undefined,
            width: style === 'dashed' ? 1.25 : 2,
            points: { show: false },
            value: (_, value) => (value == null ? '' : format(value)),
          }),
      ),
    ],
  };
}

/** @param {Line[]} lines @param {(value: number) => string} format */
export function chart(lines, format) {
  const element = h('div', { class: 'chart' });
  const plot = new uPlot(options(lines, format), [[], ...lines.map(() => [])], element);
  new ResizeObserver(() => plot.setSize({ width: element.clientWidth, height: HEIGHT })).observe(element);
  return {
    element,
    /** @param {Sample[]} samples */
    show(samples) {
      const points = samples.flatMap((sample, i) => {
        const point = { time: sample.time, values: lines.map((line) => line.value(sample)) };
        const isAfterGap = sample.time - (samples[i - 1] ?? sample).time > GAP_SECONDS;
        return isAfterGap ? [{ time: sample.time - 1, values: [] }, point] : [point];
      });
      const isQuiet = lines.map((line) => line.style === 'alarm' && !samples.some(line.value));
      plot.setData([
        points.map((point) => point.time),
        ...lines.map((_, i) => points.map((point) => (isQuiet[i] ? null : (point.values[i] ?? null)))),
      ]);
    },
  };
}
