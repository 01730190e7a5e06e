groups:
  - name: latchkey
    rules:
      - alert: LatchkeyAttentionCritical
        expr: latchkey_attention{severity="critical"} > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'Latchkey reports {{ $labels.kind }} on {{ $labels.instance }}'
          description: 'Operations fail, or data or a key is at risk. Read the rotation endpoint of this instance before you restart it.'
      - alert: LatchkeyAttentionWarning
        expr: latchkey_attention{severity="warning"} > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'Latchkey reports {{ $labels.kind }} on {{ $labels.instance }}'
          description: 'Something fails later unless you act. The rotation endpoint of this instance shows the fix.'
      - alert: LatchkeyAttentionInfo
        expr: max by (job, namespace, application, kind) (max_over_time(latchkey_attention{severity="info"}[30m])) > 0
        for: 1d
        labels:
          severity: info
        annotations:
          summary: 'Latchkey reports {{ $labels.kind }} in {{ $labels.job }}'
          description: 'A procedure has waited a day for its next step. The rotation endpoint shows the step.'
      - alert: LatchkeyKeysetStale
        expr: latchkey_stale == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Keyset {{ $labels.keyset }} is stale on {{ $labels.instance }}'
          description: 'No read of the store was proven current for longer than max-staleness. Newer keys may be missing. Check the connection to the store.'
      - alert: LatchkeyKeysetFrozen
        expr: max without (instance, pod) (latchkey_frozen) == 1
        labels:
          severity: critical
        annotations:
          summary: 'Keyset {{ $labels.keyset }} is frozen: the store was rolled back, or holds a newer format'
          description: 'Do not restart any instance. The rotation endpoint shows what to do.'
      - alert: LatchkeyRotationOverdue
        expr: max without (instance, pod) (latchkey_next_step_seconds) < -3600
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'The next step of keyset {{ $labels.keyset }} is overdue'
          description: 'It was due {{ $value | humanizeDuration }} ago. The rotation endpoint shows what blocks it.'
      - alert: LatchkeyDestructionWaiting
        expr: max without (instance, pod) (latchkey_destructions_waiting) > 0
        for: 1h
        labels:
          severity: info
        annotations:
          summary: 'The destruction of a key of keyset {{ $labels.keyset }} waits for an operator'
          description: 'The rotation endpoint shows the commands that complete it.'
      - alert: LatchkeyUsageLimitNear
        expr: max without (instance, pod) (latchkey_usage) > 0.75
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'The active key of keyset {{ $labels.keyset }} is near its usage limit'
          description: 'It has reached {{ $value | humanizePercentage }}. A keyset rotates at half of its limit if a spare is ready. Rotate it, or use another template.'
      - alert: LatchkeySecretStale
        expr: latchkey_secret_stale == 1
        labels:
          severity: critical
        annotations:
          summary: 'Secret {{ $labels.secret }} is stale on {{ $labels.instance }}'
          description: 'The store did not confirm it for longer than its max-age, so Latchkey refuses to serve it. Check the connection to the store.'
      - alert: LatchkeyLookupStuck
        expr: latchkey_lookup_stuck == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'Lookup {{ $labels.reference }} keeps its last value on {{ $labels.instance }}'
          description: 'Its newest version cannot be read or used. The rotation endpoint shows why. Do not revoke the old secret.'
      - alert: LatchkeyLeaseExpiring
        expr: latchkey_secret_lease_seconds < 0.2 * max_over_time(latchkey_secret_lease_seconds[1d])
        labels:
          severity: critical
        annotations:
          summary: 'The lease of secret {{ $labels.secret }} expires soon on {{ $labels.instance }}'
          description: 'It expires in {{ $value | humanizeDuration }}. Latchkey could neither renew nor replace it. Check the policy and the store.'
      - alert: LatchkeyCertificateAuthorityExpiring
        expr: latchkey_certificate_ca_remaining_seconds < latchkey_certificate_ca_notice_seconds
        labels:
          severity: warning
        annotations:
          summary: 'A CA of certificate {{ $labels.certificate }} expires soon on {{ $labels.instance }}'
          description: 'It expires in {{ $value | humanizeDuration }}. The rotation endpoint names the CA and the fix.'
      - alert: LatchkeyCertificateExpiring
        expr: latchkey_certificate_remaining_seconds < 0.25 * latchkey_certificate_lifetime_seconds
        labels:
          severity: critical
        annotations:
          summary: 'Certificate {{ $labels.certificate }} expires soon on {{ $labels.instance }}'
          description: 'It expires in {{ $value | humanizeDuration }}. The rotation endpoint shows why it is not renewed.'
