// Stand-ins for Slack's and Discord's incoming webhooks. Each refuses what its documentation does not
// allow, and also any text that it would turn into a mention or markup.
import assert from 'node:assert/strict';
import { eventually } from '../cluster/real_cluster.mjs';

/** Each gives the text that the group sees. */
const readers = {
  slack({ text, mrkdwn, ...others }) {
    assert.ok(text?.length > 0 && text.length <= 4000, 'no_text or msg_too_long');
    assert.deepEqual([mrkdwn, others], [false, { unfurl_links: false, unfurl_media: false }]);
    assert.doesNotMatch(text, /[<>]|&(?!amp;|lt;|gt;)/u);
    return text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
  },
  discord({ content, ...others }) {
    assert.ok(content?.length > 0 && content.length <= 2000, 'Invalid Form Body');
    assert.deepEqual(others, { allowed_mentions: { parse: [] }, flags: 4 });
    const escape = /\\([^\sA-Za-z\d])/gu;
    assert.doesNotMatch(content.replace(escape, 'x'), /[\\*_~`|<[]|^ *(?:[#>-]|\d+\.)/mu);
    return content.replace(escape, '$1');
  }
};

export class ChatGroup {
  messages = [];
  faults = [];
  /** The number of coming calls that get 429. */
  limited = 0;

  /**
   * @param {import('./webhook_receiver.mjs').Receiver} receiver
   * @param {'slack' | 'discord'} service
   */
  constructor(receiver, service) {
    const number = Object.keys(receiver.handlers).length;
    const path = service === 'slack' ? `/services/T0/B${number}/s3cret` : `/api/webhooks/${number}/s3cret`;
    this.url = receiver.base + path;
    receiver.handlers[path] = (response, { headers, event }) => {
      if (this.limited-- > 0) return response.writeHead(429, { 'Retry-After': '1' }).end();
      try {
        assert.equal(headers['content-type'], 'application/json');
        const text = readers[service](event);
        assert.doesNotMatch(text, /@\w|:\/\/|:[a-z]+:|\ufffd/u);
        this.messages.push(text.replaceAll('\u200b', ''));
        return response.writeHead(service === 'slack' ? 200 : 204).end();
      } catch (fault) {
        this.faults.push(fault);
        return response.writeHead(400).end();
      }
    };
  }

  /** Waits for `count` messages, and takes all that have arrived. */
  async take(count) {
    await eventually(() => this.faults.length > 0 || this.messages.length >= count, `${count} chat messages`);
    assert.deepEqual(this.faults, []);
    return this.messages.splice(0);
  }
}
