// The rules of make lint for the scripts of the page. Its packages are found through NODE_PATH, so that the
// checkout needs no node_modules.
const js = require('@eslint/js');
const globals = require('globals');

module.exports = [
  { files: ['**/*.js'], ...js.configs.recommended, languageOptions: { globals: globals.browser } },
];
