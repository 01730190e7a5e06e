package dev.latchkey.actuate.internal.text;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** Style of the page, and the policy that allows this style and nothing else. */
public final class PageStyle {

  public static final String CSS =
      """
      :root { color-scheme: light dark; --text: #1b1f24; --soft: #57606a; --page: #fff; --box: #f3f5f7;
        --line: #d0d7de; --good: #1a7f37; --bad: #b3261e; --wait: #0b62c4; --old: #8c959f; --warn: #8f5f00; }
      @media (prefers-color-scheme: dark) {
        :root { --text: #e6edf3; --soft: #a3adb8; --page: #0d1117; --box: #171c24; --line: #343b44;
          --good: #3fb950; --bad: #ff7b72; --wait: #6cb0ff; --old: #6e7681; --warn: #e3a52b; } }
      * { box-sizing: border-box; }
      body { margin: 0 auto; max-width: 72rem; padding: 1rem; background: var(--page); color: var(--text);
        font: 1rem/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
      h1 { margin: 0; font-size: 1.5rem; }
      h2 { margin: 2rem 0 .5rem; font-size: 1.2rem; }
      h3 { display: inline; margin: 0; font-size: 1.05rem; }
      header { display: flex; flex-wrap: wrap; gap: .25rem 1rem; align-items: baseline; }
      header p { margin: 0; }
      a { color: var(--wait); }
      ul { margin: 0; padding: 0; list-style: none; }
      :focus-visible { outline: 3px solid var(--wait); outline-offset: 2px; }
      .soft, time { color: var(--soft); }
      .soft { font-size: .9rem; }
      .status { padding: .1rem .7rem; border: 2px solid; border-radius: 1rem; font-weight: 600; }
      .ok { color: var(--good); }
      .stop { padding: .75rem 1rem; border-radius: 8px; background: var(--bad); color: var(--page); font-size: 1.2rem; }
      .critical { --severity: var(--bad); } .warning { --severity: var(--warn); } .info { --severity: var(--wait); }
      .attention, .problems .tag { color: var(--severity); }
      .problems li { margin: .5rem 0; padding: .5rem .75rem; border-left: 4px solid var(--severity); background: var(--box); }
      code { padding: .1rem .3rem; border-radius: 4px; background: var(--box); font: .9em ui-monospace, monospace;
        user-select: all;
        -webkit-box-decoration-break: clone; box-decoration-break: clone; }
      code span { white-space: nowrap; }
      .problems code, .box code { background: var(--page); }
      .step { display: inline-block; margin-right: .8rem; }
      .box { margin: .5rem 0; border: 1px solid var(--line); border-radius: 8px; background: var(--box); }
      .box > summary, div.box { padding: .6rem .9rem; }
      summary { cursor: pointer; }
      .inside { padding: 0 .9rem .6rem; }
      .inside > p, .inside > div { margin: .25rem 0 .5rem; }
      .key, .column { display: grid; grid-template-columns: minmax(13rem, 1fr) 3fr; gap: 0 1rem; padding: .45rem 0; border-top: 1px solid var(--line); }
      .tag { display: inline-block; padding: 0 .5rem; border: 1px solid; border-radius: 1rem; font-size: .85rem; }
      svg { display: block; width: 100%; height: .7rem; margin: .45rem 0 .2rem; border-radius: 3px; background: var(--line); }
      .pending { fill: var(--wait); } .tag.pending { color: var(--wait); }
      .active { fill: var(--good); } .tag.active { color: var(--good); }
      .retired { fill: var(--old); } .disabled { fill: var(--soft); } .tag.retired, .tag.disabled, .tag.destroyed { color: var(--soft); }
      .compromised { fill: var(--bad); } .tag.compromised { color: var(--bad); }
      .destroy-scheduled, .halted { fill: var(--warn); } .tag.destroy-scheduled, .tag.plaintext { color: var(--warn); }
      .axis { display: flex; justify-content: space-between; gap: .5rem; }
      .axis time { padding: 0 .3rem; border: solid var(--old); border-width: 0 0 0 1px; }
      .axis time:nth-child(2) { border: 0; }
      .axis time:last-child { border-width: 0 1px 0 0; text-align: right; }
      .legend svg { display: inline-block; width: 1.2rem; margin: 0 .3rem 0 0; }
      .legend .step:last-child svg { width: 3px; }
      .action { padding: .5rem 0 0; }
      .action code { display: block; margin-top: .2rem; padding: .4rem .5rem; }
      .planned { opacity: .35; }
      .now { fill: var(--text); }
      @media (max-width: 45rem) { .key, .column { grid-template-columns: 1fr; } }
      """;

  public static final String POLICY =
      "default-src 'none'; style-src 'sha256-%s'; base-uri 'none'; form-action 'none'"
          .formatted(hash());

  private PageStyle() {}

  private static String hash() {
    try {
      return Base64.getEncoder()
          .encodeToString(
              MessageDigest.getInstance("SHA-256").digest(CSS.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException ex) {
      throw new IllegalStateException(ex);
    }
  }
}
