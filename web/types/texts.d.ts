// The types of the texts, taken from their English files.

/** One argument for each of the names "team, points". */
type TextArguments<Names> = Names extends ''
  ? []
  : Names extends `${string},${infer Rest}`
    ? [unknown, ...TextArguments<Rest>]
    : [unknown];

/** A file of patterns as pages use it: the key "won(team, points)" is the function `won`. */
type Texts<File> = File extends string | string[]
  ? File
  : {
      [
        Key in keyof File as Key extends `${infer Name}(${string})` ? Name : Key
      ]: Key extends `${string}(${infer Names})` ? (...values: TextArguments<Names>) => string : Texts<File[Key]>;
    };

/** Translates a name that the server stores in English. */
type StoredName = (name: string) => string;

/** `texts` of components/language.js. The first view has only common.json and first_view.json. */
type SharedTexts = Texts<typeof import('../components/texts/common.json')> &
  Texts<typeof import('../components/texts/account.json')> &
  Texts<typeof import('../texts/english/public/first_view.json')> &
  Texts<typeof import('../texts/english/public/cup.json')> &
  Texts<typeof import('../texts/english/public/pages.json')> & {
    round: StoredName;
    table: { section: StoredName };
    cup: { group: StoredName };
  };
