// A real OpenID Connect provider on loopback, with a public and a confidential client. Its login page accepts any name
// and password.
import { createHash, generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
// @ts-expect-error: the package has no types
import Provider from 'oidc-provider';
// @ts-expect-error: the package has no types
import { createMemoryAdapter } from 'oidc-provider/lib/adapters/memory_adapter.js';

export const CLIENT_ID = 'helenus';
export const CONFIDENTIAL = { client_id: 'confidential', client_secret: 'only: for this test' };
const DEVICE_GRANT = 'urn:ietf:params:oauth:grant-type:device_code';

export class IdentityProvider {
  /** The lifetime of the ID tokens that are issued from now on. */
  tokenSeconds = 3600;
  /** Whether the discovery document lists the device flow. */
  offersDeviceFlow = true;
  /** The paths of all requests. @type {string[]} */
  requests = [];
  /** Every token that it has issued. @type {string[]} */
  issued = [];
  #server = createServer((request, response) => this.#handle?.(request, response));
  /** @type {import('node:http').RequestListener | undefined} */
  #handle;
  /** Outlasts the package's providers, each of which would have a store of its own. */
  #adapter = createMemoryAdapter();
  #host;
  #redirects;
  #groups;
  #port = 0;
  /** The PKCE challenges of the device flow, by device code. @type {Map<string, string>} */
  #challenges = new Map();

  /** @param {string} host @param {string[]} redirects @param {Record<string, string[]>} groups by user */
  constructor(host, redirects, groups) {
    this.#host = host;
    this.#redirects = redirects;
    this.#groups = groups;
    this.#server.on('request', (request) => this.requests.push(String(request.url)));
  }

  get issuer() {
    return `http://${this.#host}:${this.#port}`;
  }

  async start() {
    await once(this.#server.listen(this.#port, this.#host), 'listening');
    this.#port = /** @type {import('node:net').AddressInfo} */ (this.#server.address()).port;
    if (!this.#handle) this.replaceKey();
  }

  /** Signs with a new key, and withdraws the old one. Sessions and refresh tokens stay valid. */
  replaceKey() {
    const key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' });
    const provider = new Provider(this.issuer, {
      adapter: this.#adapter,
      clients: [
        {
          client_id: CLIENT_ID,
          token_endpoint_auth_method: 'none',
          grant_types: ['authorization_code', 'refresh_token', DEVICE_GRANT],
          redirect_uris: this.#redirects,
        },
        {
          ...CONFIDENTIAL,
          grant_types: ['authorization_code', 'refresh_token'],
          redirect_uris: ['http://localhost:8400/callback'],
        },
      ],
      jwks: { keys: [{ ...key, kid: randomUUID() }] },
      cookies: { keys: ['only for this test'] },
      features: { deviceFlow: { enabled: true }, revocation: { enabled: true } },
      pkce: { required: () => true },
      claims: { openid: ['sub', 'groups'] },
      conformIdTokenClaims: false,
      clientBasedCORS: () => true,
      issueRefreshToken: () => true,
      ttl: { IdToken: () => this.tokenSeconds },
      findAccount: (/** @type {unknown} */ _, /** @type {string} */ sub) => ({
        accountId: sub,
        claims: () => ({ sub, groups: this.#groups[sub] ?? [] }),
      }),
    });
    provider.use(async (/** @type {any} */ context, /** @type {() => Promise<void>} */ next) => {
      await next();
      this.#requireDevicePkce(context);
      const { body } = context;
      if (body?.issuer && !this.offersDeviceFlow) delete body.device_authorization_endpoint;
      if (body?.id_token) this.issued.push(body.id_token, body.refresh_token);
      // Its pages would load a font from the internet.
      if (typeof body === 'string') context.body = body.replaceAll(/@import url\(.*?\);/g, '');
    });
    this.#handle = provider.callback();
  }

  /** As Keycloak does for a client with a challenge method; the package ignores PKCE in this flow. @param {any} context */
  #requireDevicePkce(context) {
    const form = context.oidc?.body ?? {};
    let isValid = true;
    if (context.body?.device_code) {
      this.#challenges.set(context.body.device_code, form.code_challenge);
      isValid = form.code_challenge_method === 'S256';
    } else if (form.grant_type === DEVICE_GRANT) {
      const digest = createHash('sha256').update(form.code_verifier ?? '');
      isValid = digest.digest('base64url') === this.#challenges.get(form.device_code);
    }
    if (!isValid)
      Object.assign(context, { status: 400, body: { error: 'invalid_request', error_description: 'PKCE' } });
  }

  async stop() {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    this.#server.closeAllConnections();
    await closed;
  }
}
