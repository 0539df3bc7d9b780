# oauth2-proxy 7.15.5 or later, between your proxy with TLS and cityproof desks. It needs desks-oauth2-proxy.cfg too:
#
#   oauth2-proxy --config desks-oauth2-proxy.cfg --alpha-config desks-oauth2-proxy.yaml
server:
  bindAddress: 127.0.0.1:4180
providers:
  - id: organisation
    provider: oidc
    clientID: cityproof-desks
    clientSecretFile: /etc/oauth2-proxy/client-secret
    code_challenge_method: S256
    oidcConfig:
      # It must give nobody an address that is not theirs.
      issuerURL: https://login.example.org
      emailClaim: email
      audienceClaims: [aud]
      insecureSkipNonce: false
upstreamConfig:
  upstreams:
    - id: desks
      path: /
      uri: http://127.0.0.1:8070
      passHostHeader: true
      # Publishing a large table takes minutes.
      timeout: 15m
# These replace whatever the browser has sent under their names.
injectRequestHeaders:
  - name: X-Forwarded-Email
    values:
      - claimSource:
          claim: email
  - name: Cityproof-Proxy
    values:
      - secretSource:
          # The gate's --proxy-secret-file has the same secret. Here no line break may follow it.
          fromFile: /etc/oauth2-proxy/desks-secret
