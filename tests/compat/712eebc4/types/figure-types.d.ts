/** The alignment of text relative to its position, as in SVG's `text-anchor`. The default is the start. */
export type Anchor = "middle" | "end";
/**
 * The animation of one simulation step. Its last drawing is the state after the step.
 *
 * From one drawing to the next, a group that keeps its key moves to its new place, and its rectangles, paths and dials
 * change size smoothly. Other groups fade in or out, or move as set by [`Group::enter_from`] and [`Group::exit_to`].
 */
export interface Clip {
    /** Each distinct group, once. */
    readonly groups: ReadonlyArray<Group>;
    /** The keyframes, in order. */
    readonly keyframes: ReadonlyArray<Keyframe>;
}
/** A circular gauge: an arc that starts at the top of a circle and runs clockwise. */
export interface Dial {
    readonly x: number;
    readonly y: number;
    readonly radius: number;
    /** The fraction of the circle, from 0 to 1. */
    readonly fraction: number;
    readonly stroke: Stroke;
}
/** A picture in CSS pixels. */
export interface Drawing {
    readonly width: number;
    readonly height: number;
    /** The content, from back to front. */
    readonly groups: ReadonlyArray<Group>;
}
/** A key frame. */
export interface Frame {
    /** The name of its key event. */
    readonly event: string;
    /** Plain text. */
    readonly caption: string;
    /** The number of simulation steps up to this frame. */
    readonly position: number;
    /** The virtual time. */
    readonly seconds: number;
}
/** The key frames of a scenario in one language. */
export interface FrameFile {
    /** The format version. */
    readonly kubeloupeFigure: 1;
    /** The scenario's title. It can be empty. */
    readonly title: string;
    /** The language of captions and labels. */
    readonly lang: "en" | "zh-Hans";
    /** The view that the figure shows. */
    readonly lens: "deletion" | "nodes" | "expectations" | "hash";
    /** The scenario file, so that the page can open it in the full player, which runs the simulator. */
    readonly source: ScenarioFile;
    /** The frames, in order. */
    readonly frames: ReadonlyArray<Frame>;
    /** The drawings at a width of 288 px. */
    readonly narrow: Sheet;
    /** The drawings at a width of 640 px. */
    readonly wide: Sheet;
}
/** Shapes that move together. */
export interface Group {
    /** Identifies the group across frames. It is unique within a drawing. */
    readonly key: string;
    /** The horizontal offset of the shapes. */
    readonly x: number;
    /** The vertical offset of the shapes. */
    readonly y: number;
    /** What a click selects, such as `Pod shop/web-1`. */
    readonly subject?: string;
    /** A description for screen readers. */
    readonly label?: string;
    /** The shapes, from back to front. */
    readonly shapes: ReadonlyArray<Shape>;
    /** Circular gauges, in front of the shapes. */
    readonly dials?: ReadonlyArray<Dial>;
    /** The key of the group from which this group moves in when it appears. */
    readonly from?: string;
    /** The key of the group to which this group moves when it disappears. */
    readonly to?: string;
    /** The control point of the quadratic curve along which the group's centre moves to its position. */
    readonly via?: [number, number];
    /** Makes the group a button in the app, and identifies it. */
    readonly control?: string;
    /** Whether the group has a drag handle, from which the user can drag a line to another group that has one. */
    readonly handle?: boolean;
    /** Whether the user can drag the group to another place. */
    readonly movable?: boolean;
    /** For a line or its label, the keys of the groups at the start and at the end of the line. */
    readonly ends?: [string, string];
    /** Whether the group lies on an actor's panel, where each colour has its value for a dark background. */
    readonly dark?: boolean;
}
/** A colour, named after its CSS custom property. */
export type Ink = "bg" | "panel" | "sunk" | "line" | "line-strong" | "ink" | "ink-soft" | "ink-faint" | "accent" | "accent-bg" | "on-accent" | "deleted" | "deleted-bg" | "stuck" | "stuck-bg" | "waiting" | "waiting-bg" | "orphaned" | "orphaned-bg" | "kept" | "kept-bg" | "virtual";
/** One drawing of a clip, and the transition that leads to it. */
export interface Keyframe {
    readonly width: number;
    readonly height: number;
    /** Indexes into the clip's groups, from back to front. */
    readonly groups: ReadonlyArray<number>;
    /** The real time that the transition takes, in milliseconds. */
    readonly millis: number;
    /** Whether virtual time elapses. If so, motion is linear, numbers count up or down, and other changes come last. */
    readonly elapses: boolean;
    /** The position on the timeline. */
    readonly position: number;
    /** The virtual time, in seconds. */
    readonly seconds: number;
    /** The title of the key event that this drawing shows, if any. A scrubber stops here. */
    readonly event?: string;
    /** Whether this is the turning point of its animation, which keeps its duration when the rest is sped up. */
    readonly keepsPace?: boolean;
    /** The keys of the groups that the step is about, with the most important first. A picture that scrolls shows them. */
    readonly about?: ReadonlyArray<string>;
}
/** The text of a scenario and of the files that it names. */
export interface ScenarioFile {
    /** The file name, for error messages. */
    readonly name: string;
    /** YAML or JSON. */
    readonly text: string;
    /** The content of each entry of the scenario's `files`. */
    readonly files: Record<string, string>;
}
/** An SVG element. For text, `y` is the baseline. */
export type Shape = {
    readonly type: "rect";
    readonly x: number;
    readonly y: number;
    readonly width: number;
    readonly height: number;
    readonly radius: number;
    readonly fill?: Ink;
    readonly stroke?: Stroke;
    readonly opacity?: number;
} | {
    readonly type: "path"; /** The path data, as in SVG's `d` attribute. */
    readonly d: string;
    readonly fill?: Ink;
    readonly stroke?: Stroke;
    readonly opacity?: number;
} | {
    readonly type: "text";
    readonly x: number;
    readonly y: number;
    readonly size: number;
    readonly text: string;
    readonly fill: Ink;
    readonly anchor?: Anchor;
    readonly bold?: boolean; /** Whether the text is monospaced. */
    readonly mono?: boolean; /** Whether the text is struck through. */
    readonly struck?: boolean;
    readonly opacity?: number;
};
/** The drawings of all frames at one width. */
export interface Sheet {
    /** The width of every drawing. */
    readonly width: number;
    /** The height of every drawing. */
    readonly height: number;
    /** Each distinct group of shapes, once. */
    readonly groups: ReadonlyArray<Group>;
    /** For each frame, indexes into `groups`, from back to front. */
    readonly frames: ReadonlyArray<ReadonlyArray<number>>;
}
/** The style of a line or border. */
export interface Stroke {
    /** The colour. */
    readonly ink: Ink;
    readonly width: number;
    /** The length of dashes and gaps; 0 for a continuous line. */
    readonly dash?: number;
}
