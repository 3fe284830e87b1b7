import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { detectFileKind } from './fileKind.ts';

test.each([
  ['trace', '{"peer":0,"kind":"decide","value":{"script":["x"]}}'],
  ['trace', '12:00 {"Peer":0,"Kind":"decide","Value":{"Op":"Put","Client":7}}\nPASS'],
  ['trace', '1 -> 0 paxos.PrepareReply {Seq:0 N:5 OK:true}'],
  ['trace', '[FINEST ] MessageSend(server1 -> server2, P1a(ballot=1))'],
  ['history', '{"client":"C1","op":"get","key":"x","result":null,"call":0,"return":1}'],
  ['history', '{"client":"C1","op":"get"}'],
  ['history', '[{"type":"invoke","process":0,"f":"read","value":null}]'],
  ['history', '{:type :invoke, :process 0, :f :read, :value nil}'],
  ['history', '0\t:invoke\t:write\t[3 7]'],
  ['scenario', '{"format":"paxoscope/1", oops'],
  ['scenario', '{"script":[]}'],
  ['playlist', '{"format":"paxoscope-order/1"}'],
  ['states', '{"#meta":{},"vars":["msgs"],"states":[]}'],
  ['history', '({:type :invoke, :process 0, :f :read, :value nil})'],
  ['tlc-text', '---- MODULE Synod_TTrace_1700000000 ----\nEXTENDS Sequences, TLC, Synod'],
  [null, 'peer 2 says yes to 3'],
])('%s: %s', (kind, text) => {
  expect(detectFileKind(text)).toBe(kind);
});

test('every bundled scenario is a scenario', { tags: ['slow'] }, () => {
  const paths = readdirSync('public/scenarios', { recursive: true }).filter(
    (path) => path.endsWith('.json') && path !== 'index.json',
  );
  const kindOf = (path) => detectFileKind(readFileSync(`public/scenarios/${path}`, 'utf8'));
  expect(paths.filter((path) => kindOf(path) !== 'scenario')).toEqual([]);
});
