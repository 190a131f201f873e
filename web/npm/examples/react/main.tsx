import type { VerdictDetail } from "kubeloupe/define";
import { useCallback, useState } from "react";
import { createRoot } from "react-dom/client";
import { KubeLoupe } from "./KubeLoupe.js";

function Page() {
  const [counts, setCounts] = useState<VerdictDetail["counts"]>({});
  const onVerdict = useCallback((verdict: VerdictDetail) => setCounts(verdict.counts), []);
  return (
    <main>
      <h1>What goes?</h1>
      <KubeLoupe scenario="shop" onVerdict={onVerdict}>
        <p>What a deletion does.</p>
      </KubeLoupe>
      <p id="counts">{counts.deleted ?? 0} objects go.</p>
    </main>
  );
}

createRoot(document.querySelector("#root") as HTMLElement).render(<Page />);
