import js from '@eslint/js';

export default [
  js.configs.recommended,
  {
    languageOptions: { ecmaVersion: 2023, sourceType: 'script' },
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      // The scripts of a folder share their globals; tsc finds undefined names.
      'no-undef': 'off',
      'no-unused-vars': ['error', { vars: 'local' }],
      eqeqeq: 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      'no-eval': 'error',
      'no-implied-eval': 'error',
      'no-new-func': 'error',
      'max-len': ['error', 120],
      'max-lines': ['error', 400],
      'no-restricted-properties': ['error', ...['innerHTML', 'outerHTML', 'insertAdjacentHTML'].map(property =>
        ({ property, message: 'Text from scenario files must stay text: use append or textContent.' }))],
    },
  },
  { files: ['**/js/{findings,schema}/**/*.js'], languageOptions: { sourceType: 'module' } },
];
