// Validates YAML documents with ajv, for the C# tests. Each line of the input is a JSON string: first the schema, and
// then one document after another. Each document gets one line of output, which is empty if it is valid.
import { createInterface } from 'node:readline';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { parse } from 'yaml';

/** @typedef {import('ajv').ValidateFunction} Validator */

/**
 * Whatever ajv would warn about by default is an error.
 * @param {string} schema
 * @returns {Validator}
 */
function compiled(schema) {
  return new Ajv2020({ strictTypes: true, strictTuples: true, code: { optimize: false } }).compile(JSON.parse(schema));
}

/**
 * Every alternative of a value has its own error, so this reports the one that got furthest.
 * @param {Validator} validate
 * @param {string} text
 * @returns {string}
 */
function problem(validate, text) {
  if (validate(parse(text, { merge: true, maxAliasCount: -1 }))) return '';
  const [deepest] = (validate.errors ?? []).sort((a, b) => b.instancePath.length - a.instancePath.length);
  return `${deepest.instancePath} ${deepest.keyword} ${JSON.stringify(deepest.params).slice(0, 200)}`;
}

/** @type {Validator | undefined} */
let validate;
for await (const line of createInterface({ input: process.stdin })) {
  if (validate) console.log(problem(validate, JSON.parse(line)));
  else validate = compiled(JSON.parse(line));
}
