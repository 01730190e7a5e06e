package dev.latchkey.actuate.internal.page;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** Style of the page, and the policy that allows this style and nothing else. */
final class PageStyle {

  static final String CSS =
      """
      :root { color-scheme: light dark; --text: #1b1f24; --soft: #57606a; --page: #fff; --box: #f6f8fa;
        --line: #d0d7de; --good: #1a7f37; --bad: #b3261e; --wait: #0b62c4; --old: #8c959f; --warn: #8f5f00; }
      @media (prefers-color-scheme: dark) {
        :root { --text: #e6edf3; --soft: #a3adb8; --page: #0d1117; --box: #171c24; --line: #343b44;
          --good: #3fb950; --bad: #ff7b72; --wait: #6cb0ff; --old: #6e7681; --warn: #e3a52b; } }
      * { box-sizing: border-box; }
      body { margin: 0 auto; max-width: 78rem; padding: 1.25rem 1rem; background: var(--page); color: var(--text);
        font: .9375rem/1.4 system-ui, sans-serif; overflow-wrap: anywhere; }
      h1 { margin: 0; font-size: 1.5rem; } h2, h3 { margin: 0; font-size: 1em; }
      p { margin: .4rem 0; } a { color: var(--wait); } ul, ol { margin: 0; padding: 0; list-style: none; }
      section { margin: 1rem 0; }
      summary { cursor: pointer; }
      :focus-visible { outline: 3px solid var(--wait); outline-offset: -3px; }
      header, .facts { display: flex; flex-wrap: wrap; gap: .25rem 1rem; align-items: center; }
      header p { margin: 0; } header .soft { margin-left: auto; }
      .facts { column-gap: 2rem; margin-top: .6rem; } .facts b { color: var(--text); }
      .soft, small, .name p { color: var(--soft); font-size: .8125rem; }
      .ok, .active { color: var(--good); } .critical, .compromised { color: var(--bad); }
      .warning, .destroy-scheduled, .halted, .plaintext { color: var(--warn); }
      .info, .next, .pending { color: var(--wait); } .disabled, .destroyed, .tag.retired { color: var(--soft); } .retired { color: var(--old); }
      .tag, .status { display: inline-block; padding: 0 .5rem; border: 1px solid; border-radius: 1rem; font-size: .8125rem; }
      .status { padding: .1rem .75rem; border-width: 2px; font-size: 1em; font-weight: 600; }
      .stop { margin: 1rem 0; padding: .75rem 1rem; border-radius: 8px; background: var(--bad); color: var(--page); font-size: 1.2rem; }
      section > h2 { font-size: 1.15rem; }
      .entries { counter-reset: entry; }
      .entries > li { position: relative; margin: .5rem 0; padding: .3rem .9rem .4rem 2.6rem; border-left: 4px solid;
        border-radius: 0 8px 8px 0; background: var(--box); counter-increment: entry; }
      section > .entries > li::before { content: counter(entry); position: absolute; top: .65rem; left: .55rem; width: 1.4rem;
        border: 1px solid; border-radius: 1rem; font: 700 .8125rem/1.4rem system-ui, sans-serif; text-align: center; }
      .entries > li > :not(.soft) { color: var(--text); } .entries p { margin: .3rem 0; }
      .entries .finding { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: baseline; gap: .1rem 1rem; margin: .4rem 0 0; }
      .inside .entries > li { margin-bottom: 0; padding: .1rem 0 0; border: 0; } .inside .finding .tag { display: none; }
      code { padding: .1rem .3rem; border-radius: 4px; background: var(--page); font: .8125rem/1.5 ui-monospace, monospace;
        user-select: all; -webkit-box-decoration-break: clone; box-decoration-break: clone; }
      main > p code { background: var(--box); } code span { white-space: nowrap; }
      .action { padding: .5rem 0 0; }
      .action code, .command > code:first-child { display: block; margin: .2rem 0; padding: .35rem .5rem; white-space: pre-wrap; }
      .table { border: 1px solid var(--line); border-radius: 8px; overflow: hidden; }
      .table > ul > li { border-top: 1px solid var(--line); }
      .head, .line, .row > summary { position: relative; display: grid; grid-template-columns: 25fr 17fr 21fr 29fr 21fr;
        gap: 0 1rem; padding: .45rem .9rem .45rem 2rem; }
      .head, .inside, .row > summary:hover { background: var(--box); } .head { align-items: baseline; }
      .row > summary::-webkit-details-marker { display: none; }
      .row > summary::before { content: ""; position: absolute; top: .9rem; left: .75rem; width: .4rem; height: .4rem;
        border: solid var(--soft); border-width: 0 2px 2px 0; rotate: -45deg; }
      .row[open] > summary::before { rotate: 45deg; }
      .name p { margin: 0; } small { display: block; } .wide { grid-column: span 3; } .line > :nth-child(4) { grid-column: span 2; }
      .state::before { content: ""; display: inline-block; margin-right: .4rem; border: .3rem solid; border-radius: 50%; }
      .inside { padding: .2rem .9rem .6rem 2rem; border-top: 1px solid var(--line); }
      .key, .column { display: grid; grid-template-columns: minmax(13rem, 1fr) 3fr; gap: 0 1rem; padding: .45rem 0; border-top: 1px solid var(--line); }
      .change { display: grid; grid-template-columns: 8.5rem 8rem 11rem 1fr; gap: 0 1rem; padding: .1rem 0; } .note { white-space: pre-wrap; }
      .step { display: inline-block; margin-right: .8rem; }
      svg { display: block; width: 100%; height: .6rem; margin: .45rem 0 .2rem; border-radius: 3px; background: var(--line); }
      rect { fill: currentColor; } .planned { opacity: .35; }
      small svg { display: inline-block; width: 3.25rem; height: .4rem; margin: 0 .5rem .1rem 0; }
      .axis { display: flex; justify-content: space-between; gap: .5rem; }
      .axis time { padding: 0 .3rem; border: solid var(--old); border-width: 0 0 0 1px; }
      .axis time:nth-child(2) { border: 0; }
      .axis time:last-child { border-width: 0 1px 0 0; text-align: right; }
      .legend { margin-top: .4rem; } .legend i { display: inline-block; margin-right: .3rem; border: solid; border-width: .3rem .5rem; border-radius: 3px; }
      .now { color: var(--text); } .legend .now { border-width: .3rem 1px; }
      @media (max-width: 64rem) {
        .line, .row > summary { grid-template-columns: 1fr 1fr; row-gap: .3rem; }
        .row > summary > :last-child { grid-area: 1 / 2; }
        .row > summary > :nth-child(4), .wide { grid-column: span 2; }
        .head { display: block; } .head > span, .line > :empty { display: none; } header .soft { margin: 0; }
        .line > h3 { grid-column: span 2; } }
      @media (max-width: 45rem) { .key, .column { grid-template-columns: 1fr; } .change { grid-template-columns: 1fr 1fr; margin: .3rem 0; } .inside { padding-left: .9rem; }
        .line, .row > summary { display: flex; flex-direction: column; gap: .1rem; }
        .name *, summary small { display: inline-block; margin-right: .4rem; } .facts { gap: 0 1rem; }
        .name { order: -2; } .row > summary > :last-child { order: -1; } small svg + time { display: none; } }
      """;

  static final String POLICY =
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
