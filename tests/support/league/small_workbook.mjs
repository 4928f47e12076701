// Writes an XLSX workbook whose cells are all text.
import { gzipSync } from 'node:zlib';

/** Little-endian numbers, each as [bytes, value]. */
const numbers = (...fields) =>
  Buffer.concat(
    fields.map(([bytes, value]) => {
      const out = Buffer.alloc(bytes);
      out.writeUIntLE(value, 0, bytes);
      return out;
    })
  );

/** @param {Record<string, string>} files Stored without compression. */
export function zipOf(files) {
  const [entries, directory] = [[], []];
  let offset = 0;
  for (const [path, text] of Object.entries(files)) {
    const [name, data] = [Buffer.from(path), Buffer.from(text)];
    // A gzip stream ends with the checksum and the size.
    const checksum = gzipSync(data).subarray(-8).readUInt32LE();
    const sizes = [[4, data.length], [4, data.length], [2, name.length], [2, 0]];
    const header = numbers([2, 20], [4, 0], [4, 0], [4, checksum], ...sizes);
    entries.push(Buffer.concat([numbers([4, 0x04034b50]), header, name, data]));
    directory.push(numbers([4, 0x02014b50], [2, 20]), header, Buffer.alloc(10), numbers([4, offset]), name);
    offset += entries.at(-1).length;
  }
  const listed = Buffer.concat(directory);
  const count = [2, entries.length];
  const end = numbers([4, 0x06054b50], [4, 0], count, count, [4, listed.length], [4, offset], [2, 0]);
  return Buffer.concat([...entries, listed, end]);
}

/** @param {Record<string, string[]>} sheets Each sheet's rows, with commas between the cells. */
export function workbookOf(sheets) {
  const each = write => Object.keys(sheets).map((name, i) => write(i + 1, name)).join('');
  const cell = x => `<c t="inlineStr"><is><t>${x}</t></is></c>`;
  const row = (x, i) => `<row r="${i + 1}">${x.split(',').map(cell).join('')}</row>`;
  const relations = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
  return zipOf({
    'xl/workbook.xml': `<workbook xmlns:r="${relations}"><sheets>${each(
      (n, name) => `<sheet name="${name}" sheetId="${n}" r:id="rId${n}"/>`
    )}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${each(
      n => `<Relationship Id="rId${n}" Type="${relations}/worksheet" Target="worksheets/sheet${n}.xml"/>`
    )}</Relationships>`,
    ...Object.fromEntries(
      Object.values(sheets).map((rows, i) => [
        `xl/worksheets/sheet${i + 1}.xml`,
        `<worksheet><sheetData>${rows.map(row).join('')}</sheetData></worksheet>`
      ])
    )
  });
}
