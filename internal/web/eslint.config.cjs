// The rules of make lint for the scripts of the page. The packages are those of .ci/package.json, which Node.js
// finds through NODE_PATH.
const js = require('@eslint/js');
const globals = require('globals');

module.exports = [
  { files: ['**/*.js'], ...js.configs.recommended, languageOptions: { globals: globals.browser } },
];
