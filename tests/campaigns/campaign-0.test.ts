/** The first half of the campaigns of every day. */
import { dailyCampaign, dailyCampaignOfRegions } from './campaign.testkit.ts';

dailyCampaign(0);
dailyCampaignOfRegions(0);
