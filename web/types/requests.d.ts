// Finds the types of a request and its reply in api.d.ts from the request's method and path.
// The compiler knows a path only if it is a literal or a template, not if it is joined with "+".
declare namespace Api {
  /** A value that the page makes itself, which may leave fields out. */
  type Given<T> = T extends (infer Item)[]
    ? Given<Item>[]
    : T extends object
      ? { [Field in keyof T]?: Given<T[Field]> | null }
      : T extends string
        ? string
        : T;

  /** A path without its query, and with "{}" for each part that is known only at run time. */
  type Pattern<Path extends string> = Path extends `${infer Start}?${string}`
    ? Pattern<Start>
    : Path extends `${infer Part}/${infer Rest}`
      ? `${Pattern<Part>}/${Pattern<Rest>}`
      : '0' extends Path
        ? '{}'
        : Path;

  type Route<Method extends string, Path extends string> = string extends Method | Path
    ? { request: any; reply: any }
    : Path extends `/v1/${string}`
      ? Known<`${Method} ${Pattern<Path>}`>
      : { request: any; reply: any };

  /** Using a field of a route that does not exist is an error, which names the route. */
  type Known<Name> = Name extends keyof Routes
    ? Routes[Name]
    : { request: { noSuchRoute: Name }; reply: { noSuchRoute: Name } };

  type Request<Method extends string, Path extends string> = Given<Route<Method, Path>['request']>;
  type Reply<Method extends string, Path extends string> = Route<Method, Path>['reply'];

  /** The end of a path that may have no query. */
  type Query = '' | `?${string}`;

  /** What `read` knows about a path. `data` is null until it has loaded, which the types do not track. */
  type Source<Data> = { data: Data; problem: any; [state: string]: any };

  type Read = <Path extends string>(path: Path) => Source<Reply<'GET', Path>>;

  /** An entry of /v1/leagues: a division or a cup. */
  type LeagueEntry = Leagues['leagues'][number];
}
