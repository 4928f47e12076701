// Lists that the server gives page by page.

/**
 * The first pages of a list whose answers have `next`, which is 0 or empty on the last page.
 * @template {{next: unknown}} Page
 * @param {(next: any) => {data: Page, problem: any}} readPage Gets 0 for the first page.
 * @param {number} count
 * @returns {{pages: Page[], waiting: {data: any, problem: any} | null, hasMore: boolean}} `waiting`
 *   is the page that is still loading or has failed.
 */
export function readPages(readPage, count) {
  const pages = [];
  while (pages.length < count) {
    const source = readPage(pages.at(-1)?.next ?? 0);
    if (!source.data) return { pages, waiting: source, hasMore: true };
    pages.push(source.data);
    if (!source.data.next) return { pages, waiting: null, hasMore: false };
  }
  return { pages, waiting: null, hasMore: true };
}
