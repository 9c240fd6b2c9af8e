/** The second half of the campaigns of every day, for the other core. */
import { dailyCampaign, dailyCampaignOfRegions } from './campaign.testkit.ts';

dailyCampaign(1);
dailyCampaignOfRegions(1);
