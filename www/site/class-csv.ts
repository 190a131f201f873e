// The CSV file of a class.
import Papa from "papaparse";
import type { ClassLesson, Student } from "./class-data.js";

const CSV_FIELDS = [
  "student",
  "file",
  "lesson",
  "title",
  "completed",
  "help",
  "step",
  "question",
  "answer",
  "correct",
  "moves",
];
/** What a spreadsheet would evaluate. Papa Parse's own pattern misses a cell with several lines. */
const FORMULA = /^\s*[=+\-@＝＋－＠]|^[\t\r\n]/;
/**
 * A spreadsheet that splits at semicolons or tabs does not see the quotes of a cell that follows a comma. It starts a
 * new cell after each such character or line break within ours.
 */
const BEFORE_INNER_FORMULA = /[;\t\r\n](?=(?:[^\S\t\r\n]|")*[=+\-@＝＋－＠])/g;

/** One row for each first answer, and one for a started lesson without answers or a student without any progress. */
export function classCsv(students: Student[], lessons: ClassLesson[]): string {
  const rows = students.flatMap((student): object[] => {
    const who = { student: student.name, file: student.file };
    if (student.work.size === 0) return [who];
    return lessons.flatMap((lesson) => {
      const progress = student.work.get(lesson);
      if (progress === undefined) return [];
      const { completed = false, help, moves } = progress;
      const row = { ...who, lesson: lesson.file ?? lesson.id, title: lesson.title, completed, help, moves };
      const answered = lesson.questions.flatMap(({ step, question, responses }) => {
        const { answers, correct = false } = responses.get(student) ?? {};
        return answers ? { ...row, step: step + 1, question, answer: answers.join("; "), correct } : [];
      });
      return answered.length > 0 ? answered : [row];
    });
  });
  const data = rows.map((row) => CSV_FIELDS.map((field) => escapeInnerFormulas(Reflect.get(row, field))));
  const quotes = (cell: unknown) => /[;\t]/.test(String(cell));
  return Papa.unparse({ fields: CSV_FIELDS, data }, { escapeFormulae: FORMULA, quotes });
}

function escapeInnerFormulas(cell: unknown): unknown {
  return typeof cell === "string" ? cell.replace(BEFORE_INNER_FORMULA, "$&'") : cell;
}
