/** The sentences for input problems, in English and Chinese. */
import type { InputProblem } from './problem.ts';

export interface InputWords {
  /** A sentence that names the file and the cause. */
  problem(problem: InputProblem): string;
}

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

function sizeText(bytes: number): string {
  let [value, unit] = [bytes, 0];
  for (; value >= 1_024 && unit < UNITS.length - 1; unit += 1) value /= 1_024;
  // Rounding up keeps a size just over a limit from reading like the limit.
  return `${Math.ceil(value * 10) / 10} ${UNITS[unit]}`;
}

function english(problem: InputProblem): string {
  const { path } = problem;
  switch (problem.code) {
    case 'missing':
      return `${path} cannot be read: it does not exist.`;
    case 'unreadable':
      return `${path} cannot be read (${problem.detail}).`;
    case 'special':
      return `${path} is skipped: it is a link, a device or a sparse archive entry.`;
    case 'system':
      return `${path} is skipped: it belongs to the operating system or a tool.`;
    case 'encrypted':
      return `${path} is protected by a password. Unpack it first.`;
    case 'unsupported':
      return `${path} is compressed with ${problem.format}. Unpack it first, or use zip, tar or gzip.`;
    case 'cut':
      return `${path} is cut off: its end is missing.`;
    case 'damaged':
      return `${path} is damaged: it does not unpack correctly.`;
    case 'encoding':
      return `${path} is not UTF-8 or UTF-16 text (line ${problem.line}). Save it as UTF-8.`;
    case 'not-text':
      return `${path} is not a text file.`;
    case 'too-large':
      return `${path} is too large${problem.size === undefined ? '' : ` (${sizeText(problem.size)})`}. The limit is ${sizeText(problem.limit)}.`;
    case 'too-many':
      return `There are more than ${problem.limit} files, counting ${path}. Choose fewer.`;
    case 'too-deep':
      return `${path} is inside more than ${problem.limit} layers of archives. Unpack it first.`;
    case 'unpacks-too-large':
      return `The files unpack to more than ${sizeText(problem.limit)}, counting ${path}. Unpack the ones you need first.`;
    case 'needs-unpacking':
      return `${path} needs more than ${sizeText(problem.limit)} of memory while it is compressed. Unpack it first.`;
    case 'long-line':
      return `${path} has a line of more than ${problem.limit} characters.`;
  }
}

function chinese(problem: InputProblem): string {
  const { path } = problem;
  switch (problem.code) {
    case 'missing':
      return `无法读取 ${path}：它不存在。`;
    case 'unreadable':
      return `无法读取 ${path}（${problem.detail}）。`;
    case 'special':
      return `已跳过 ${path}：它是链接、设备或归档中的稀疏文件。`;
    case 'system':
      return `已跳过 ${path}：它属于操作系统或工具。`;
    case 'encrypted':
      return `${path} 有密码保护。请先解压。`;
    case 'unsupported':
      return `${path} 使用 ${problem.format} 压缩。请先解压，或改用 zip、tar 或 gzip。`;
    case 'cut':
      return `${path} 被截断：缺少结尾。`;
    case 'damaged':
      return `${path} 已损坏：无法正确解压。`;
    case 'encoding':
      return `${path} 不是 UTF-8 或 UTF-16 文本（第 ${problem.line} 行）。请另存为 UTF-8。`;
    case 'not-text':
      return `${path} 不是文本文件。`;
    case 'too-large':
      return `${path} 太大${problem.size === undefined ? '' : `（${sizeText(problem.size)}）`}。上限是 ${sizeText(problem.limit)}。`;
    case 'too-many':
      return `算上 ${path}，文件超过 ${problem.limit} 个。请少选一些。`;
    case 'too-deep':
      return `${path} 的归档嵌套超过 ${problem.limit} 层。请先解压。`;
    case 'unpacks-too-large':
      return `算上 ${path}，解压后超过 ${sizeText(problem.limit)}。请先解压需要的文件。`;
    case 'needs-unpacking':
      return `${path} 在压缩状态下需要超过 ${sizeText(problem.limit)} 内存。请先解压。`;
    case 'long-line':
      return `${path} 中有一行超过 ${problem.limit} 个字符。`;
  }
}

export const INPUT_WORDS: { readonly en: InputWords; readonly zh: InputWords } = { en: { problem: english }, zh: { problem: chinese } };
