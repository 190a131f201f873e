import "kubeloupe/define";
import type { StepDetail, VerdictDetail } from "kubeloupe/define";
// Any import from this entry point declares `<kube-loupe>` for JSX.
import type { KubeLoupeAttributes } from "kubeloupe/react";
import { useEffect, useRef } from "react";

interface Props extends Omit<KubeLoupeAttributes, "ref"> {
  onStep?(step: StepDetail): void;
  onVerdict?(verdict: VerdictDetail): void;
}

export function KubeLoupe({ onStep, onVerdict, ...attributes }: Props) {
  const element = useRef<HTMLElementTagNameMap["kube-loupe"]>(null);
  useEffect(() => {
    const listening = new AbortController();
    const { signal } = listening;
    element.current?.addEventListener("step", (event) => onStep?.(event.detail), { signal });
    element.current?.addEventListener("verdict", (event) => onVerdict?.(event.detail), { signal });
    return () => listening.abort();
  }, [onStep, onVerdict]);
  return <kube-loupe ref={element} {...attributes} />;
}
