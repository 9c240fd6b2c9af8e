/** Alarms: who raised which. As long as one stands, all members refuse what it forbids. */
import type { AlarmRequest, AlarmType } from '../api/requests.ts';
import type { AlarmMember } from '../api/responses.ts';

export class Alarms {
  private raised: readonly AlarmMember[] = [];

  has(alarm: AlarmType): boolean {
    return this.raised.some((each) => each.alarm === alarm);
  }

  /** NONE: all. */
  get(alarm: AlarmType = 'NONE'): readonly AlarmMember[] {
    return alarm === 'NONE' ? this.raised : this.raised.filter((each) => each.alarm === alarm);
  }

  /** Gives the alarms that the request is about. */
  apply({ action, alarm, memberId }: AlarmRequest): readonly AlarmMember[] {
    if (action === 'GET') return this.get(alarm);
    if (alarm === 'NONE') return [];
    const known = this.raised.filter((each) => each.alarm === alarm && each.memberId === memberId);
    if (action === 'DEACTIVATE') this.raised = this.raised.filter((each) => !known.includes(each));
    if (action === 'DEACTIVATE' || known.length > 0) return known;
    const fresh = { memberId, alarm };
    this.raised = [...this.raised, fresh];
    return [fresh];
  }

  restore(raised: readonly AlarmMember[]): void {
    this.raised = raised;
  }
}
