// The types of catalog.js, which the server generates; see catalog.go.
export const catalog: {
  protocols: { name: string, summary: string, needsLinks: boolean, usualTopology: string }[],
  memberships: { name: string, summary: string, hasLinks: boolean, fullView: boolean }[],
  presets: { name: string, summary: string, settings: Record<string, string>, latency: string, about: string[] }[],
  topologyNames: Record<string, string>,
  periodicProtocol: string,
  isSite: boolean,
  program: string,
};
