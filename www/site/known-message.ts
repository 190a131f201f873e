// A message of an article's case. The phrases between « and » tell it from other messages.

/** The message as Kubernetes prints it. */
export const withoutMarks = (message: string): string => message.replace(/[«»]/g, "");

/** The phrases that a query must contain to repeat the message. Without marks, that is all of it. */
export const keyPhrases = (message: string): string[] => message.match(/(?<=«)[^»]+/g) ?? [message];
