/** `T` with all keys optional, at every depth. */
type DeepPartial<T> = T extends readonly (infer Item)[]
  ? readonly DeepPartial<Item>[]
  : T extends object
    ? { [Key in keyof T]?: DeepPartial<T[Key]> }
    : T;

type RequiredKeys<T> = keyof { [Key in keyof T as undefined extends T[Key] ? never : Key]: true };

/** The variants of `New` that have all keys of `Old` and accept its values. */
type Successors<Old, New> = New extends unknown
  ? [keyof Old, RequiredKeys<Old>, Old] extends [keyof New, RequiredKeys<New>, DeepPartial<New>]
    ? New
    : never
  : never;

/** The variants of `Old` that have no successor in `New`. Adding keys and variants is allowed. */
export type Lost<Old, New> = Old extends unknown ? ([Successors<Old, New>] extends [never] ? Old : never) : never;

export type AssertNever<T extends never> = T;

export type Examples = [
  AssertNever<Lost<{ a: "x" }, { a: "x" | "y"; b: number }>>,
  // @ts-expect-error A key was removed.
  AssertNever<Lost<{ a: string; b?: string }, { a: string }>>,
  // @ts-expect-error A key became optional.
  AssertNever<Lost<{ a: string }, { a?: string }>>,
  // @ts-expect-error A key changed its type.
  AssertNever<Lost<{ a: string }, { a: number }>>,
  // @ts-expect-error A variant was removed.
  AssertNever<Lost<"x" | "y", "x">>,
];
