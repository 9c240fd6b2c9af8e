/** Chinese: the steady client and random faults. */
import type { Words } from '../../catalogue.ts';
import type { STEADY_EN } from '../../en/free-play/steady.ts';

export const STEADY_ZH: Words<typeof STEADY_EN> = {
  writes: '持续写入',
  writesMean: '客户端不断向领导者写入。',
  faults: '随机故障',
  faultsMean: '播放时发生宕机和网络分区。',
  faultsOn: '随机故障已开启',
  switched: (millis) => (millis > 0 ? `客户端开始每 ${millis} ms 写入一次。` : '客户端停止持续写入。'),
  switchedSo: '它每次向任期最高的领导者发送一个写入，没有领导者时则等待。',
};
